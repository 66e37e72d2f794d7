package driver

import (
	"fmt"

	"github.com/zoobreak/zoobreak/internal/histories/workload"
	"github.com/zoobreak/zoobreak/scenarios/internal/calls"
)

// SendWith makes the session send its calls itself, and start no driver. It follows Attach.
func (s *session) SendWith(c *calls.Client) { s.sender, s.proc = c, withSender{s.proc, c} }

// withSender is a host whose only program is the probe. Its connections end whenever those of a driver would.
type withSender struct {
	Process
	sender *calls.Client
}

func (p withSender) End() {
	p.sender.Close()
	p.Process.End()
}

func (s *session) callBuiltIn(c workload.Call, then func(workload.Reply, error)) {
	p, limit := s.begin(c, then), s.Times.Limit(c)
	s.after(limit, func() { s.sender.TimeOut(limit) })
	s.sender.Call(p.Call, p.host, func(r calls.Result) {
		p.transcript.add(r.Excerpt)
		if err := checkNoRowNumbers(r.Reply, s.State.Base+1); err != nil && s.State.Base > 0 {
			r.Reply, r.Err, r.Unreadable = workload.Reply{}, err, true
		}
		if r.Unreadable && !s.isExtra(p.Call) {
			s.cancel()
			cause := fmt.Sprintf("cannot read the reply to its %s, `%s`: %#q", p.Name, s.BuiltIn.Describe(p.Call, p.host), r.Excerpt)
			s.Misuse(s.name, cause, r.Err.Error())
			return
		}
		s.finish(answer{reply: r.Reply, err: r.Err, server: r.Server})
	})
}
