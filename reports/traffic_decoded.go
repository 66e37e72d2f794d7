package reports

import (
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/traffic/capture"
	"github.com/zoobreak/zoobreak/internal/traffic/pcapng"
	"github.com/zoobreak/zoobreak/internal/traffic/protocol"
)

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type findingPrivate = private.Field[struct {
	decodedTraffic
	moduleMethods
}]

// decodedTraffic is the capture of a run with its calls. Each format needs them, and decoding costs more than all the rest of a
// report. So whoever renders several calls Decode once. Reports change nothing in it.
type decodedTraffic struct {
	capture   *capture.Capture
	calls     []*protocol.Call
	peerCalls []recorded.Call // in place of calls, on ZooKeeper
	err       error
}

// Decode reads the capture of a finding, unless that has been done.
func (d *decodedTraffic) Decode(f Finding) {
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

// traffic has no capture if the finding has none, or a damaged one.
func (f Finding) traffic() *decodedTraffic {
	d := &private.Of(&f).decodedTraffic
	d.Decode(f)
	return d
}
