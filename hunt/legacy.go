package hunt

import (
	"regexp"
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/traceback"
)

// arrivalText is how the trace files of earlier releases describe a delivery. The oldest omit when it was sent.
var arrivalText = regexp.MustCompile(`^(\S+) (?:-> (\S+) conn \d+: (?:(\d+) bytes|[A-Z-]+)|dials (\S+):\d+)(?:, sent at (\S+))?$`)

// upgradeTraceEvent fills in the Packet of an event that has only that text.
func upgradeTraceEvent(e *TraceEvent) {
	if e.Actor != "net" || e.Packet != (outcome.Packet{}) {
		return
	}
	m := arrivalText.FindStringSubmatch(e.What)
	if m == nil {
		return
	}
	e.Packet = outcome.Packet{From: m[1], To: m[2] + m[4], Sent: e.At - clock.Instant(time.Microsecond)}
	e.Packet.Bytes, _ = strconv.Atoi(m[3])
	if sent, err := time.ParseDuration(m[5]); err == nil {
		e.Packet.Sent = clock.Instant(sent)
	}
}

// upgradePanic separates the stack from the message of a panic that an earlier release has saved.
func upgradePanic(f *outcome.Finding) {
	if f.Stack == nil && (f.Rule == string(history.GuestPanicked) || f.Rule == "program-panic") {
		f.Message, f.Stack = traceback.Parse(f.Message)
	}
}
