/* Tests the README's claims, ordered so that most scenarios share one cluster. */
import "./scenarios/killedEngine";
import "./scenarios/secondStart";
import "./scenarios/services";
import "./scenarios/policies";
import "./scenarios/metrics";
import "./scenarios/flags";
import "./scenarios/changedFlag";
import "./scenarios/appStack";
import "./scenarios/refusals";
import "./scenarios/secretsStayHidden";
import "./scenarios/repair";
import "./scenarios/lostControlPlane";
import "./scenarios/replace";
import "./scenarios/stop";
