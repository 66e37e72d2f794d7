//go:build amd64 || arm64

package trap

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/callsites/golang"
	"github.com/zoobreak/zoobreak/internal/host/callsites/remote"
	"github.com/zoobreak/zoobreak/internal/host/machine/socket"
)

// noteDialer shows the companion who connects a socket. Unlike call sites, every run needs that: the checkers know the defects
// of some libraries, and tell leaks apart by where they were dialed.
func (t *thread) noteDialer(s *socket.Socket) {
	g := t.host.guest
	if g.config.Companion == nil {
		return
	}
	var stack []history.Site
	if b, err := golang.Open(g.realFile(t.process.executable)); err == nil {
		m := remote.Memory{}
		_ = m.Visit(t.Thread, func() { stack = b.StackOf(&m, t.id) }) // without a stack, it counts as any other real process
	}
	g.config.Companion.Dials(s, stack)
}
