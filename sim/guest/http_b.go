//go:build zoobreak_exact

package guest

import (
	"context"

	"github.com/zoobreak/zoobreak/sim/exact"
)

// httpTransport is an *http.Transport.
type httpTransport interface{ CloseIdleConnections() }

func init() {
	exact.HookDefaultTransport(func(clone func() any) any {
		if p, ok := exact.Current().(*Process); ok {
			return p.defaultTransport(clone)
		}
		return clone()
	})
}

// defaultTransport returns this incarnation's copy of http.DefaultTransport. No program closes the idle connections of
// that one, so they are closed when the program is told to stop.
func (p *Process) defaultTransport(clone func() any) any {
	if t := p.transport.Load(); t != nil {
		return t
	}
	if t := clone().(httpTransport); p.transport.CompareAndSwap(nil, t) {
		context.AfterFunc(p.ctx, t.CloseIdleConnections)
	}
	return p.transport.Load()
}
