package properties

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/logline"
)

func isAttempt(f *history.Fact) bool {
	return (f.Kind == factkind.AttemptBegan || f.Kind == factkind.AttemptSucceeded || f.Kind == factkind.AttemptFailed) && statementOf(f) != nil
}

// checkAttempts reports every call that has failed. The judge decides which of them a fault explains.
func checkAttempts(log *history.Log, c *outcome.Check) {
	if !slices.ContainsFunc(log.Facts, func(f history.Fact) bool { return isAttempt(&f) }) {
		return
	}
	bySignature, judged := map[string]int{}, unexcused(log)
	for i := range log.Facts {
		f := &log.Facts[i]
		if !isAttempt(f) {
			continue
		}
		tally := recorded.Property{Kind: recorded.Attempt, Name: statementOf(f).Name}
		switch f.Kind {
		case factkind.AttemptSucceeded:
			tally.Judged = 1
		case factkind.AttemptFailed:
			tally.Failed = 1
			addFailure(c, bySignature, failedAttempt(log, f))
		}
		if f.Kind != factkind.AttemptBegan && !judged.Contain(held.Between(f.Guest.Since, f.At)) {
			tally.Excusable = 1
		}
		c.Properties = append(c.Properties, tally)
	}
}

func addFailure(c *outcome.Check, bySignature map[string]int, f outcome.Finding) {
	i, known := bySignature[f.Signature]
	if !known {
		bySignature[f.Signature], c.Findings = len(c.Findings), append(c.Findings, f)
		return
	}
	c.Findings[i].Repeats = append(c.Findings[i].Repeats, outcome.Finding{Class: f.Class, Message: f.Message, Evidence: f.Evidence})
}

func failedAttempt(log *history.Log, end *history.Fact) outcome.Finding {
	name := statementOf(end).Name
	text := cmp.Or(strings.Join(strings.Fields(end.Guest.Error), " "), "no message")
	f := newFinding(attempt, name)
	f.Signature += outcome.Finer + cmp.Or(frames.ParseError(text).Type, logline.Shape(text))
	f.Message = fmt.Sprintf("%q failed for %s at %s: %s", name, log.HostName(end.Client), end.At, text)
	f.Evidence = []uint64{end.Seq}
	return f
}

// series is the calls of one name by one incarnation.
type series struct {
	failed  *history.Fact // the last call that has ended, unless that succeeded
	retried bool          // another has begun since
}

// latestSeries returns those of the programs that still run, by process and name.
func latestSeries(log *history.Log) map[int]map[string]series {
	all := map[int]map[string]series{}
	for i := range log.Facts {
		f := &log.Facts[i]
		if endsProgram(f) {
			delete(all, f.Client)
		}
		if !isAttempt(f) {
			continue
		}
		if all[f.Client] == nil {
			all[f.Client] = map[string]series{}
		}
		switch own, name := all[f.Client], statementOf(f).Name; f.Kind {
		case factkind.AttemptBegan:
			own[name] = series{failed: own[name].failed, retried: true}
		case factkind.AttemptFailed:
			own[name] = series{failed: f}
		default:
			delete(own, name)
		}
	}
	return all
}

// Patience is how long after an outage a program may take to reconnect, to repeat an attempt, or to take up a habit. It may rest
// for a fixed time, and a library that doubles its pauses may sleep for twice as long as the outage has lasted.
func Patience(w *recorded.Wait, outage time.Duration) time.Duration {
	return max(w.Backoff, w.Converge+2*outage)
}

// nextLookAtAttempts keeps the programs running until they have made calls after the recovery. While a call keeps failing,
// they run until no fault can excuse that any more.
func nextLookAtAttempts(log *history.Log, end *history.Fact) clock.Instant {
	running := latestSeries(log)
	if len(running) == 0 {
		return 0
	}
	w, calm := end.Guest.Wait, calmPeriods(log, end)
	recovered := max(calm[len(calm)-1].From, w.Since)
	next := recovered.Add(held.DeadlineHorizon)
	inexcusable := recovered.Add(Patience(w, w.Since.Sub(0)) + w.Recovery)
	for _, own := range running { //tidy:order-free takes a maximum
		for _, s := range own { //tidy:order-free takes a maximum
			if s.keepsFailing(end) && s.failed.Guest.Since <= inexcusable && end.At < inexcusable.Add(w.Converge) {
				next = max(next, end.At.Add(w.Stay))
			}
		}
	}
	return next
}

// keepsFailing is false for a call that the program has not repeated for long.
func (s series) keepsFailing(end *history.Fact) bool {
	return s.failed != nil && (s.retried || end.At.Sub(s.failed.At) < end.Guest.Wait.Converge/2)
}
