package properties

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// deadline has the first statement of each kind with one name and id. One of them may be nil.
type deadline struct {
	name          string
	due, happened *history.Fact
	// reused counts the times that it came due again after it was met. That may be a retry, so it opens no new deadline.
	reused int
	// owner is set if it holds during faults.
	owner *owner
	// delays are those of the run. They stop its clock.
	delays held.Delays
}

// deadlines returns those that were stated before a position.
func deadlines(log *history.Log, end uint64) (all []*deadline) {
	type key struct{ name, id string }
	known, delays := map[key]*deadline{}, held.DelaysOf(log)
	for i := 0; i < len(log.Facts) && log.Facts[i].Seq < end; i++ {
		f := &log.Facts[i]
		s := statementOf(f)
		if s == nil || f.Kind != factkind.DeclaredWithin && f.Kind != factkind.DeclaredHappened {
			continue
		}
		d := known[key{s.Name, s.ID}]
		if d == nil {
			d = &deadline{name: s.Name, delays: delays}
			known[key{s.Name, s.ID}], all = d, append(all, d)
		}
		switch isDue := f.Kind == factkind.DeclaredWithin; {
		case !isDue && d.happened == nil:
			d.happened = f
		case isDue && d.due == nil:
			d.due = f
		case isDue && d.happened != nil:
			d.reused++
		}
	}
	addOwners(log, all, end)
	return all
}

func (d *deadline) limit() time.Duration { return statementOf(d.due).Limit }

// counted returns how much of a period counts against the limit.
func (d *deadline) counted(p held.Interval) time.Duration {
	return p.Length() - d.delays.Between(p.From, p.To)
}

// open returns the time for which it was due, as far as is known at an instant.
func (d *deadline) open(now clock.Instant) held.Interval {
	if d.happened != nil {
		now = max(d.happened.At, d.due.At)
	}
	if d.owner != nil && d.owner.end != nil {
		now = min(now, d.owner.end.At)
	}
	return held.Between(d.due.At, now)
}

// nextLook returns when to look at the deadlines again. It is not after the end if the run need wait for none. Programs may go
// on stating new ones, so it waits only for those that came due until shortly after the recovery.
func nextLook(all []*deadline, calm held.Intervals, end *history.Fact) clock.Instant {
	w := end.Guest.Wait
	recovered := calm[len(calm)-1].From
	cutoff := max(recovered, w.Since).Add(held.DeadlineHorizon)
	next := cutoff
	for _, d := range all {
		if d.happened != nil || d.due.At > cutoff || d.owner != nil && d.owner.end != nil || d.counted(d.clockRuns(calm).Longest(d.open(end.At))) > d.limit() {
			continue
		}
		// Most are met long before their limit, which may be hours.
		next = max(next, end.At.Add(max(time.Second, end.At.Sub(cutoff)/2)))
	}
	return next
}

func checkDeadlines(log *history.Log, c *outcome.Check) {
	end := endOfWait(log)
	if end == nil {
		for _, d := range deadlines(log, held.Endless) {
			c.Properties = append(c.Properties, recorded.Property{Kind: recorded.Within, Name: d.name})
		}
		return
	}
	calm, reported := calmPeriods(log, end), map[string]bool{}
	unreadable, counted := unreadableDeadlines(log, end.Seq), map[string]bool{}
	all := deadlines(log, end.Seq)
	if len(all) == 0 {
		return
	}
	judged := unexcused(log)
	for _, d := range all {
		tally := recorded.Property{Kind: recorded.Within, Name: d.name, Reused: d.reused}
		if !counted[d.name] {
			counted[d.name], tally.Unreadable = true, len(d.about(unreadable))
		}
		if d.due == nil {
			tally.Empty = 1
		} else if longest := d.clockRuns(calm).Longest(d.open(end.At)); d.isDecided(longest, unreadable) {
			tally.Judged, tally.Longest, tally.Elapsed = 1, d.counted(longest), d.open(end.At).Length()
			if !d.clockRuns(judged).Contain(held.Between(d.due.At, d.due.At)) {
				tally.Excusable = 1
			}
			if tally.Longest > d.limit() && !reported[d.name] {
				reported[d.name] = true
				report(c, d.missed(log, longest, end))
			}
		}
		c.Properties = append(c.Properties, tally)
	}
}

// LateWhileHealthy returns, for each name, the first deadline that is missed only if its clock runs whenever the system is healthy.
// It leaves out those that were open when a process was killed, because a successor may take any time to find the work.
func LateWhileHealthy(x *held.Index) (all []outcome.Finding) {
	end := endOfWait(x.Log)
	if end == nil {
		return nil
	}
	stated := slices.DeleteFunc(deadlines(x.Log, end.Seq), func(d *deadline) bool { return d.due == nil || d.owner != nil })
	if len(stated) == 0 {
		return nil
	}
	calm, healthy, unreadable := calmPeriods(x.Log, end), HealthOf(x).times, unreadableDeadlines(x.Log, end.Seq)
	reported := map[string]bool{}
	for _, d := range stated {
		reported[d.name] = reported[d.name] || d.counted(calm.Longest(d.open(end.At))) > d.limit()
	}
	for _, d := range stated {
		longest := healthy.Longest(d.open(end.At))
		if reported[d.name] || d.counted(longest) <= d.limit() || !d.isDecided(longest, unreadable) || d.sawKill(x, end) {
			continue
		}
		f := d.missed(x.Log, longest, end)
		f.Checker, f.Detail = within, fmt.Sprintf("From %s to %s %s.\n", longest.From, longest.To, Healthy)
		slices.Sort(f.Evidence)
		reported[d.name], all = true, append(all, f)
	}
	return all
}

func (d *deadline) sawKill(x *held.Index, end *history.Fact) bool {
	last := cmp.Or(d.happened, end)
	return slices.ContainsFunc(x.Processes, func(p *held.Process) bool { return x.Died.Between(p.Client, d.due.Seq, last.Seq) })
}

// isDecided reports whether a deadline was met or missed. An unreadable statement before its limit may have met it.
func (d *deadline) isDecided(longest held.Interval, unreadable []*history.Fact) bool {
	if d.counted(longest) <= d.limit() {
		return d.happened != nil
	}
	return !slices.ContainsFunc(d.about(unreadable), func(f *history.Fact) bool {
		return f.Kind == factkind.UnreadableHappened && d.counted(held.Between(longest.From, f.At)) <= d.limit() && !d.isAboutAnother(f.Guest.Data)
	})
}

// isAboutAnother reports whether the text of an unreadable statement goes on after the name, and lacks the deadline's id.
// An id that must be quoted or shortened can be spelled in too many ways to tell.
func (d *deadline) isAboutAnother(text string) bool {
	id := statementOf(d.due).ID
	_, rest, _ := strings.Cut(text, d.name)
	isComparable := plainID.MatchString(id) && !strings.HasSuffix(text, "...")
	return isComparable && strings.Trim(rest, `"' `) != "" && !strings.Contains(rest, id)
}

var plainID = regexp.MustCompile(`^[\w/:-]+(\.[\w/:-]+)*$`)

func unreadableDeadlines(log *history.Log, end uint64) (all []*history.Fact) {
	for i := 0; i < len(log.Facts) && log.Facts[i].Seq < end; i++ {
		f := &log.Facts[i]
		if f.Guest != nil && (f.Kind == factkind.UnreadableWithin || f.Kind == factkind.UnreadableHappened) {
			all = append(all, f)
		}
	}
	return all
}

// about returns the unreadable statements that may have the deadline's name.
func (d *deadline) about(unreadable []*history.Fact) []*history.Fact {
	return slices.DeleteFunc(slices.Clone(unreadable), func(f *history.Fact) bool { return !mayName(f.Guest.Data, d.name) })
}

// missed describes a deadline whose clock has run for too long a period.
func (d *deadline) missed(log *history.Log, counted held.Interval, end *history.Fact) outcome.Finding {
	f, last, result := newFinding(within, d.name), end, "has not happened by"
	if d.happened != nil {
		last, result = d.happened, "happened only at"
	}
	if d.owner != nil && d.owner.end != nil && d.owner.end.Seq < last.Seq {
		last, result = d.owner.end, "had not happened when it ended at"
	}
	f.Evidence = append(nodesNamed(log, statementOf(d.due).ID, last.Seq), d.due.Seq, last.Seq)
	f.Message = fmt.Sprintf("%q was due for %q within %s, as %s stated at %s, and %s %s",
		d.name, statementOf(d.due).ID, d.limit(), log.HostName(d.due.Client), d.due.At, result, last.At)
	if d.owner != nil {
		f.Quote = "What a program has stated to be due during faults happens within its limit."
	} else if counted != d.open(end.At) {
		recovery := end.Guest.Wait.Recovery
		if counted.From < endOfLongestAbsence(log, end.Guest.Wait) {
			recovery = end.Guest.Wait.Quorum.Recovery
		}
		f.Detail = fmt.Sprintf("Its clock ran from %s to %s. It stops for each fault, and for %s of recovery.\n",
			counted.From, counted.To, recovery)
		if q := end.Guest.Wait.Quorum; q != nil {
			f.Detail += fmt.Sprintf("While only a minority of the servers is away, it starts again when clients have had %s to leave each.\n", q.FailOver)
		}
	}
	return f
}

// nodesNamed returns the last changes, before a position, of a few nodes whose name is an id. They are only a hint, which
// leads a report from the process that waits to those that should have done the work.
func nodesNamed(log *history.Log, id string, end uint64) (positions []uint64) {
	seen := map[wire.Path]bool{}
	for _, t := range slices.Backward(held.Of(log).Transactions()) {
		for _, f := range t.Changes {
			if f.Seq > end || f.Path.Base() != id || seen[f.Path] {
				continue
			}
			seen[f.Path], positions = true, append(positions, f.Seq)
		}
	}
	return positions[:min(len(positions), citedReads)]
}
