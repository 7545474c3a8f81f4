import type { GivenAuthority } from "../../config/values/pki";
import { companyCa } from "./companyCa";
import { newCa } from "./newCa";

let company: ReturnType<typeof companyCa> | undefined;
let pki: (Record<"ca" | "frontProxyCa" | "etcdCa", GivenAuthority> & { serviceAccountKey: string }) | undefined;

/** The same company CA for all tests, because RSA keys are slow to generate. */
export function intermediateCa(): GivenAuthority & { root: string } {
    company ??= companyCa();
    return { certPem: company.certificate, keyPem: company.key, root: company.root };
}

/** Three CAs and a service account key, the same on every call. */
export function wholePki(): NonNullable<typeof pki> {
    pki ??= { ca: newCa(), frontProxyCa: newCa("P-384"), etcdCa: newCa(), serviceAccountKey: newCa().keyPem };
    return pki;
}
