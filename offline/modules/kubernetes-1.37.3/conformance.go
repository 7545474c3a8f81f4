//go:build tools

// Package conformance keeps in go.mod what build-conformance.sh compiles. A tool line would have `npm start` compile it.
package conformance

import (
	_ "github.com/onsi/ginkgo/v2/ginkgo"
	_ "k8s.io/kubernetes/test/e2e"
	_ "k8s.io/kubernetes/test/images/agnhost"
	_ "k8s.io/sample-apiserver"
)
