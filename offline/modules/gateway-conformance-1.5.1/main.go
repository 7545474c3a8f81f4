// Runs the core HTTP tests of Gateway API's conformance suite, with longer timeouts and replaceable images.
package main

import (
	"flag"
	"io/fs"
	"regexp"
	"testing"
	"time"

	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/gateway-api/conformance"
	"sigs.k8s.io/gateway-api/conformance/utils/config"
	"sigs.k8s.io/gateway-api/conformance/utils/suite"
)

var (
	server = flag.String("server", "", "URL of the API server, instead of the one in the kubeconfig")
	images = map[string]*string{
		"echo-basic": flag.String("echo-image", "", "replaces the image echo-basic"),
		"coredns":    flag.String("coredns-image", "", "replaces the image coredns"),
	}
)

func main() {
	testing.Main(regexp.MatchString, []testing.InternalTest{{Name: "Gateway", F: run}}, nil, nil)
}

func run(t *testing.T) {
	options := conformance.DefaultOptions(t)
	// Without a list, the suite would also test each extended feature that the GatewayClass reports.
	options.SupportedFeatures = suite.GatewayHTTPConformanceProfile.CoreFeatures
	options.ManifestFS = []fs.FS{manifests{conformance.Manifests}}
	extend(&options.TimeoutConfig)
	if *server != "" {
		var err error
		options.RestConfig.Host = *server
		options.Clientset = kubernetes.NewForConfigOrDie(options.RestConfig)
		if options.Client, err = client.New(options.RestConfig, options.ClientOptions); err != nil {
			t.Fatal(err)
		}
	}
	conformance.RunConformanceWithOptions(t, options)
}

func extend(c *config.TimeoutConfig) {
	for _, timeout := range []*time.Duration{
		&c.CreateTimeout, &c.DeleteTimeout, &c.GetTimeout, &c.GatewayStatusMustHaveListeners,
		&c.GatewayListenersMustHaveConditions, &c.HTTPRouteMustHaveCondition, &c.RouteMustHaveParents,
		&c.LatestObservedGenerationSet, &c.DefaultTestTimeout,
	} {
		*timeout = 3 * time.Minute
	}
	c.MaxTimeToConsistency = 2 * time.Minute
	c.NamespacesMustBeReady = 15 * time.Minute
	c.DefaultPollInterval = 500 * time.Millisecond
}

// manifests replaces images in the suite's manifests, which it reads with fs.ReadFile.
type manifests struct{ fs.FS }

func (m manifests) ReadFile(path string) ([]byte, error) {
	text, err := fs.ReadFile(m.FS, path)
	for name, image := range images {
		if *image != "" {
			text = regexp.MustCompile(`image: \S+/`+name+`:\S+`).ReplaceAllLiteral(text, []byte("image: "+*image))
		}
	}
	return text, err
}
