package judge

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/logline"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// A service that logs one error for each refused request works at the pace of its load. One that retries without a pause
// speeds up because it fails. Both repeat an error, so only the second is a storm, and it takes evidence. A loop that sleeps
// between its tries is correct, however short the sleep is.

const (
	// spinRate is the lines a second from which a loop has no pause worth the name.
	spinRate = 400
	// pacedRate is the most rounds a second of a loop that sleeps for 10 ms.
	pacedRate = 101
	// A process is steadily busy if it has a success in half of the slots of one second. A burst at its start is not.
	paceSlots = 15
	paceSlot  = time.Second / paceSlots
)

var (
	// saysUnreachable matches what the system reports if a call finds no server.
	saysUnreachable = regexp.MustCompile(`(?i)connection (refused|reset)|no such host|no route to host|is unreachable|broken pipe|not known|name resolution`)
)

// decideStorms warns of each repeated error that shows a retry without a pause, and excuses the others.
func (j *judge) decideStorms(book ledger) {
	if j.Index == nil {
		return
	}
	for _, x := range j.End.RepeatedErrors {
		s := j.stormOf(x)
		f := outcome.Finding{Checker: strictChecker, Rule: string(warnings.RetryStorm), Signature: warnings.Signature(s.warning())}
		if s.isRetry() && !s.isPaced() || j.reliesOn(s, f) {
			book.out.Warn(s.warning())
			continue
		}
		e := &entry{Finding: f, kind: recorded.OwnCheck, process: x.Process, at: x.Noticed, decision: harmless}
		e.excuse = recorded.Excused{
			Name: "no-retry", Count: 1, One: "error that was logged many times a second", Many: "errors that were logged many times a second",
			When: "with no sign of a retry without a pause",
		}
		book.enter(e, j.run.Seed)
	}
}

// reliesOn reports whether the test expects a storm. A true one can lack every sign.
func (j *judge) reliesOn(s storm, f outcome.Finding) bool {
	f.Class, f.Warning = outcome.Bug, warnings.RetryStorm
	return j.run.Expected.has(f) && !onlyAnswers(s.RepeatedError)
}

// onlyAnswers reports whether a server logs an error at the pace of its callers.
func onlyAnswers(x recorded.RepeatedError) bool { return x.Process < 0 && 2*x.Prompted >= x.Rounds }

// storm is a repeated error, with what the history shows of its process.
type storm struct {
	recorded.RepeatedError
	repeatsCall bool            // one call has failed in most rounds
	backToBack  int             // how many of its failed requests were followed by the next at once
	successes   []clock.Instant // that show its usual pace, in order
	faults      []held.Fault
	end         clock.Instant // until when it is known to have run
}

// call is a request to ZooKeeper, a dial or a declared attempt.
type call struct {
	target string // equal for the repetitions of a call
	at     clock.Instant
	failed bool
	// refused says that it has failed with an answer, which is normal for a look at a missing node.
	refused bool
}

func (j *judge) stormOf(x recorded.RepeatedError) storm {
	s := storm{RepeatedError: x, faults: j.Faults(), end: j.toldToStopAt(x.Process)}
	calls, failures := j.callsOf(x.Process), map[string]int{}
	for _, c := range calls {
		if c.failed && x.Since <= c.at && c.at <= x.Noticed {
			failures[c.target]++
		}
	}
	isRepeated := func(c call) bool { return 2*failures[c.target] >= x.Rounds }
	s.repeatsCall = slices.ContainsFunc(calls, isRepeated)
	for _, c := range calls {
		showsPace := !c.failed
		if !isRepeated(c) { // a loop that retries may have successes too, such as the read before each refused write
			showsPace = (!c.failed || c.refused) && !j.repeatsErrorAt(x.Process, c.at)
		}
		if showsPace {
			s.successes = append(s.successes, c.at)
		}
	}
	sorting.Values(s.successes)
	s.backToBack = j.backToBack(x)
	return s
}

func (j *judge) backToBack(x recorded.RepeatedError) (n int) {
	requests := j.Requests(x.Process, 0, held.Endless)
	for i := 1; i < len(requests); i++ {
		failed, next := requests[i-1], requests[i]
		isInStorm := failed.Status == history.Fail && x.Since <= failed.CallAt && failed.CallAt <= x.Noticed
		isRepeat := next.Name == failed.Name && next.Path == failed.Path
		if pause := next.CallAt.Sub(failed.ReturnAt); isInStorm && isRepeat && 0 <= pause && pause <= held.StormGap {
			n++
		}
	}
	return n
}

func (j *judge) repeatsErrorAt(process int, at clock.Instant) bool {
	return slices.ContainsFunc(j.End.RepeatedErrors, func(x recorded.RepeatedError) bool {
		return x.Process == process && x.Since <= at && at <= x.Until
	})
}

func (j *judge) callsOf(process int) (all []call) {
	for _, op := range j.Requests(process, 0, held.Endless) {
		if op.Path != "" || op.Status != history.OK { // a ping or a handshake is no work
			all = append(all, call{op.Name + " " + string(op.Path), op.CallAt, op.Status != history.OK, op.Status == history.Fail})
		}
	}
	for i := range j.Facts {
		switch f := &j.Facts[i]; {
		case f.Client != process || f.Guest == nil:
		case f.Kind == history.Dialed && f.Guest.ZooKeeper && f.Guest.Error != "": // a library tries its servers in turn
			all = append(all, call{target: "dial ZooKeeper", at: f.At, failed: true})
		case f.Kind == history.Dialed && !f.Guest.ZooKeeper:
			all = append(all, call{target: "dial " + f.Guest.Address, at: f.At, failed: f.Guest.Error != ""})
		case (f.Kind == factkind.AttemptSucceeded || f.Kind == factkind.AttemptFailed) && f.Guest.Statement != nil:
			all = append(all, call{target: "attempt " + f.Guest.Statement.Name, at: f.At, failed: f.Kind == factkind.AttemptFailed})
		}
	}
	return all
}

func (s storm) isRetry() bool {
	if 2*s.Prompted >= s.Rounds || s.isAsBusyWhenItWorks() {
		return false
	}
	if logline.SaysRetry(s.Message) || s.rate() >= spinRate {
		return true
	}
	hasCalled := s.repeatsCall || frames.ParseError(s.Message).QuotesConnectionError() || saysUnreachable.MatchString(s.Message)
	// If faults have left it no time to work, its usual pace is not known.
	return hasCalled && (!s.meetsFault(s.Since, s.Noticed) || slices.ContainsFunc(s.successes, s.beginsCalmSecond))
}

// isPaced reports whether the rounds leave time for a sleep, which no slow request explains.
func (s storm) isPaced() bool {
	return float64(s.Rounds) <= pacedRate*s.Noticed.Sub(s.Since).Seconds() && 2*s.backToBack < s.Rounds
}

// rate returns the lines a second.
func (s storm) rate() float64 { return float64(s.Lines-1) / s.Noticed.Sub(s.Since).Seconds() }

// isAsBusyWhenItWorks reports whether some second has steady successes, and at least half as many as it has lines of the error.
func (s storm) isAsBusyWhenItWorks() bool {
	slots := map[int64]int{}
	for _, at := range s.successes {
		slots[int64(at)/int64(paceSlot)]++
	}
	for _, at := range s.successes {
		first, busy, successes := int64(at)/int64(paceSlot), 0, 0
		for slot := first; slot < first+paceSlots; slot++ {
			busy, successes = busy+min(slots[slot], 1), successes+slots[slot]
		}
		if 2*busy >= paceSlots && 2*float64(successes) >= s.rate() {
			return true
		}
	}
	return false
}

func (s storm) beginsCalmSecond(at clock.Instant) bool {
	return at.Add(time.Second) <= s.end && !s.meetsFault(at, at.Add(time.Second))
}

func (s storm) meetsFault(from, to clock.Instant) bool {
	return slices.ContainsFunc(s.faults, func(f held.Fault) bool { return f.On.At <= to && from <= f.End() })
}

func (s storm) warning() history.Warning {
	return history.Warning{
		Kind: warnings.RetryStorm, Subject: s.Shape,
		Message: fmt.Sprintf("%s repeated one error %.0f times a second, from %s to at least %s: %q", s.Name, s.rate(), s.Since, s.Noticed, s.Message),
		Remedy:  "if it is retrying, let it back off: wait longer after each failure",
	}
}
