package reports

import (
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/net/capture"
	"github.com/zoobreak/zoobreak/net/pcapng"
)

// decodedTraffic is the capture of a run with its calls. Each format needs them, and decoding costs more than all the rest of a
// report. So whoever renders several calls Decode once. Reports change nothing in it.
type decodedTraffic struct {
	capture   *capture.Capture
	calls     []*protocol.Call
	peerCalls []recorded.Call // in place of calls, on ZooKeeper
	err       error
}

// Decode reads the capture of a finding, unless that has been done.
func (f *Finding) Decode() {
	d := &f.decoded
	if d.capture != nil || !f.hasTraffic() {
		return
	}
	c, err := pcapng.Decode(f.Outcome.History.Traffic)
	d.err = err
	switch {
	case err != nil:
	case f.Custom():
		d.capture, d.calls = c, protocol.Calls(c)
	default:
		d.capture = c
		for _, call := range protocol.Readable(c) {
			d.peerCalls = append(d.peerCalls, call.Record())
		}
	}
}

// ShareRun gives a finding the history, the messages and the decoded traffic of another finding of its run.
func (f *Finding) ShareRun(other Finding) {
	f.Outcome.History, f.Messages, f.decoded = other.Outcome.History, other.Messages, other.decoded
}

// traffic has no capture if the finding has none, or a damaged one.
func (f Finding) traffic() *decodedTraffic {
	f.Decode()
	return &f.decoded
}
