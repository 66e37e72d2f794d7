package recovery

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports/correct"
)

// Tally is the outages of many runs, by cause. It does not grow with the number of runs.
type Tally map[Cause]*Row

// Row is the outages of one cause, with distributions of milliseconds.
type Row struct {
	Outages  int            `json:"outages"`
	Leader   outcome.Spread `json:"leader_ms"` // until there was the leader that committed
	Commit   outcome.Spread `json:"commit_ms"` // until it did
	Sessions int            `json:"sessions"`
	Lost     int            `json:"lost"`
}

// Add counts outages.
func (t Tally) Add(all ...Outage) {
	for _, x := range all {
		r := t[x.Cause]
		if r == nil {
			r = &Row{Leader: outcome.Spread{}, Commit: outcome.Spread{}}
			t[x.Cause] = r
		}
		r.Outages++
		r.Sessions += x.Sessions
		r.Lost += x.Lost
		if x.Commit > 0 { // else the run ended before
			r.Leader.Add(millis(x.Leader))
			r.Commit.Add(millis(x.Commit))
		}
	}
}

func millis(d clock.Span) int { return int(time.Duration(d) / time.Millisecond) }

// Write prints the percentiles of the outages, in seconds, for each cause. It prints nothing if no leader was lost.
func (t Tally) Write(w io.Writer) (err error) {
	if len(t) == 0 {
		return nil
	}
	const line = "%-14s  %5v  %27s  %27s  %8s\n"
	var b strings.Builder
	fmt.Fprintf(&b, line, "", "", "seconds to the next leader", "seconds to its first commit", "sessions")
	fmt.Fprintf(&b, line, "leader lost by", "times", " p50    p90    p99    max", " p50    p90    p99    max", "kept")
	for _, c := range Causes() {
		if r := t[c]; r != nil {
			fmt.Fprintf(&b, line, correct.Cause(string(c)), r.Outages, cells(r.Leader), cells(r.Commit), r.kept())
		}
	}
	_, err = io.WriteString(w, b.String())
	return err
}

func cells(s outcome.Spread) string {
	if s.Count() == 0 {
		return "-"
	}
	at := func(percent int) float64 { return float64(s.Within(percent)) / 1000 }
	return fmt.Sprintf("%6.2f %6.2f %6.2f %6.2f", at(50), at(90), at(99), at(100))
}

func (r *Row) kept() string {
	if r.Sessions == 0 {
		return "-"
	}
	return fmt.Sprintf("%.1f %%", 100-100*float64(r.Lost)/float64(r.Sessions))
}
