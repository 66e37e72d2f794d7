package driver

import (
	"fmt"

	"github.com/zoobreak/zoobreak/workloads/calls"
	"github.com/zoobreak/zoobreak/workloads/workload"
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
			r.Err, r.Unreadable, r.Corrupt = err, true, true
		}
		if r.Unreadable {
			s.unreadable(r)
		} else {
			s.finish(answer{reply: r.Reply, err: r.Err, server: r.Server})
		}
	})
}

// unreadable handles a reply that does not fit the file. Without a fault, the file is wrong. After one the server may be, so a
// corrupt value goes to the checkers, and any other such reply is an error of the call.
func (s *session) unreadable(r calls.Result) {
	p := s.pending
	problem := fmt.Sprintf("cannot read the reply to its %s, `%s`: %#q", p.Name, s.BuiltIn.Describe(p.Call, p.host), r.Excerpt)
	afterFault := s.FaultMayExplain(p.Name, problem, r.Err.Error())
	switch {
	case afterFault && r.Corrupt:
		s.finish(answer{reply: r.Reply, server: r.Server})
	case afterFault || s.isExtra(p.Call) || s.awaitsStart:
		if !afterFault { // which has its own warning
			s.warnIfLeftOut(p.Call, r.Err)
		}
		s.finish(answer{err: fmt.Errorf("%w; the reply is %s", r.Err, r.Excerpt), server: r.Server})
	default:
		s.cancel()
		s.Misuse(s.name, problem, r.Err.Error())
	}
}
