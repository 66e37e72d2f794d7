package reports

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
)

func cutsMessage(f *history.Fact) bool { return f.Hosts != nil && len(f.Hosts.Partial) > 0 }

// partialText says what a fault does that cuts messages short.
func (w wording) partialText(f *history.Fact) string {
	m := f.Hosts.Partial[0]
	cut := fmt.Sprintf("a message from %s to %s is cut short after %d of its %d bytes",
		w.log.HostName(m.From), w.log.HostName(m.To), m.Arrived, m.Size)
	if others := len(f.Hosts.Partial) - 1; others > 0 {
		cut += fmt.Sprintf(" (and %d more)", others)
	}
	if f.Fault.Is("reset") && (f.Fault.On == "sending" || f.Fault.On == "receiving") {
		return cut + ", and its connection breaks (reset)"
	}
	return clip(w.faultText(w.resolved(f), f.Hosts), 2*maxName) + "; " + cut
}
