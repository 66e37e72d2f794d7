//go:build zoobreak_exact

package exact

import _ "unsafe" // for linkname

// HookDefaultTransport has f called when a guest uses http.DefaultTransport. It returns the *http.Transport to use
// instead, which clone makes. The types are opaque so that only programs that use net/http have to build it.
func HookDefaultTransport(f func(clone func() any) any) { transportHook = f }

//go:linkname transportHook net/http.exactTransportHook
var transportHook func(clone func() any) any
