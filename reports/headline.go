package reports

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// outageRule is the id of the rule that the service works again after the faults.
const outageRule = "service-recovers"

// anomaly names what went wrong, if the title of the rule does not. An outage is named after a crash that precedes it,
// unless that process has started again and stayed up.
func (f Finding) anomaly() string {
	if f.Finding.Rule != outageRule || f.Outcome == nil || f.Outcome.History == nil || len(f.Finding.Evidence) == 0 {
		return f.Finding.Headline
	}
	log, end := f.Outcome.History, slices.Max(f.Finding.Evidence)
	var crashes []*history.Fact
	down := map[int]bool{}
	for i := 0; i < len(log.Facts) && log.Facts[i].Seq <= end; i++ {
		switch x := &log.Facts[i]; {
		case isCrash(x) && x.Kind == history.ProcessFailed && x.Client != 0:
			crashes, down[x.Client] = append(crashes, x), true
		case isStart(x) || isStop(x):
			down[processOf(x)] = isStop(x)
		}
	}
	for _, x := range crashes {
		if down[x.Client] {
			return log.HostName(x.Client) + " crashed (" + name(cmp.Or(x.Guest.Failure.Reason, x.Guest.Failure.Error, x.Guest.Failure.Exit)) + "), and the service does not recover"
		}
	}
	return f.Finding.Headline
}

// longHeadline is the number of characters at which checkers cut what a program has said.
const longHeadline = 120

// shortHeadline ends a long headline at its last colon, or else after a whole word. The message has the whole text.
func shortHeadline(headline string) string {
	if utf8.RuneCountInString(headline) < longHeadline {
		return headline
	}
	start := printable.Clip(headline, longHeadline*2/3, "")
	if parts := strings.Split(start, ": "); len(parts) > 2 { // who has crashed, and the class of the exception
		return strings.Join(parts[:len(parts)-1], ": ")
	}
	if space := strings.LastIndex(start, " "); space > 0 {
		start = strings.TrimSuffix(start[:space], ":")
	}
	return start + " ..."
}
