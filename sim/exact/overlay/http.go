package overlay

// In production each process has its own http.DefaultTransport. Shared, it would hand one guest the idle connections of
// another, or of an earlier run.
func init() {
	additions["net/http/zoobreak_exact.go"] = `package http

import _ "unsafe" // for linkname

// exactTransportHook returns the calling guest's value, which clone makes at the first call.
//
//go:linkname exactTransportHook
var exactTransportHook func(clone func() any) any

//go:linkname exactProcess runtime.exactCurrent
func exactProcess() int32

var exactDefaultTransport RoundTripper

func init() { exactDefaultTransport = DefaultTransport }

func exactOwnTransport(t *Transport) *Transport {
	if RoundTripper(t) != exactDefaultTransport || exactTransportHook == nil || exactProcess() == 0 {
		return t
	}
	return exactTransportHook(func() any { return t.Clone() }).(*Transport)
}
`
	edits = append(edits,
		prologue("net/http/roundtrip.go", "(t *Transport) RoundTrip(req *Request) (*Response, error)", "t = exactOwnTransport(t)"),
		prologue("net/http/transport.go", "(t *Transport) CloseIdleConnections()", "t = exactOwnTransport(t)"),
		// The real machine's proxy is not on the simulated network.
		prologue("net/http/transport.go", "ProxyFromEnvironment(req *Request) (*url.URL, error)", "if exactProcess() != 0 { return nil, nil }"),
	)
}
