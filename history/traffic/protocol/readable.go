package protocol

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/net/capture"
)

// Readable returns the calls that a decoder understands, without logins and pings, in the order in which they were sent.
// Unlike Calls it decodes HTTP/2 and gRPC. It is for reports: no verdict may depend on it.
func Readable(c *capture.Capture) (all []*Call) {
	for _, s := range knownStreams(c) {
		all = append(append(all, s.http2Calls()...), s.decoded()...)
	}
	return bySending(slices.DeleteFunc(all, func(c *Call) bool { return c.Effect == Routine }))
}

// Record returns what a history keeps of a call.
func (c *Call) Record() recorded.Call {
	r := recorded.Call{
		From: c.From.Process, To: c.To.Process, Request: c.Request.Text,
		Sent: c.Request.Sent, Answered: clock.Never, OneWay: c.OneWay, Failed: c.Failed,
	}
	if c.Reply != nil {
		r.Reply, r.Answered = c.Reply.Text, c.Reply.Arrived
	}
	return r
}
