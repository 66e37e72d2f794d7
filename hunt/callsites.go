package hunt

import (
	"fmt"
	"path"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// siteReplays bounds the replays that look for call sites. On the stock Go runtime one may not show the finding.
const siteReplays = 3

// findCallSites replaces the run by a replay that has call sites, unless it has them. The finding is replaced too, so that sites
// and steps come from one run.
func (f *Found) findCallSites(r *lab.Runner) {
	defer f.confirmDefect()
	if f.Outcome.History == nil || f.Unconfirmed() || costly(f.Finding) {
		return
	}
	a := f.Outcome.History.Annotations
	t := f.profile().Trial(trial.Sites, f.Plan, trial.History|trial.Trace.If(len(f.Outcome.Records) > 0))
	switch {
	case a != nil && a.HasSites:
	case t.Of.InProcess:
		f.findSitesOfGo(r, t)
	case a != nil && a.Readable:
		f.findSitesOfProcesses(r, t)
	case a != nil && len(a.Requests) > 0:
		f.noteOnce("Steps name no lines, because zoobreak reads the stacks of only Java, Python and your own Go in a real process.")
	}
	f.noteSites()
}

func isSameRun(a, b *outcome.Outcome) bool { return a.Digest == b.Digest && lab.Agree(a, b) }

func (f *Found) findSitesOfGo(r *lab.Runner, t trial.Trial) {
	t.Keep |= trial.CallSites
	for range siteReplays {
		out, err := r.Outcome(t)
		if err != nil || out.History == nil {
			return
		}
		if finding, shown := out.Find(f.Finding.Signature); shown {
			f.Outcome, f.Finding = out, finding
			return
		}
	}
}

// findSitesOfProcesses takes the replay only if it is the same run, so reading the processes cannot change a verdict.
func (f *Found) findSitesOfProcesses(r *lab.Runner, t trial.Trial) {
	t.Keep |= trial.ProcessSites
	out, err := r.Outcome(t)
	if err != nil || out.History == nil {
		f.noteOnce("Steps name no lines, because the replay that reads the stacks did not finish.")
		return
	}
	finding, shown := out.Find(f.Finding.Signature)
	if !shown || !isSameRun(out, f.Outcome) {
		f.noteOnce("Steps name no lines, because the replay that reads the stacks was not the same run.")
		return
	}
	f.Outcome, f.Finding = out, finding
}

// TakeLines gives the replay of a finding's directory the call sites that it has saved, which spares a second replay. It does
// nothing unless the same build has made the same run of the same files.
func (f *Found) TakeLines(dir string, record *Saved) {
	if !lab.IsReadable(f.Outcome) || record.Inputs == nil || record.Digest != f.Outcome.Digest || record.Zoobreak != version() {
		return
	}
	saved, err := LoadOutcome(dir)
	if err != nil || !lab.IsReadable(saved) || !saved.History.Annotations.HasSites || !isSameRun(saved, f.Outcome) {
		return
	}
	if changed := record.Inputs.Compare(f.Outcome.History.Inputs).Changed; len(changed) > 0 { // a new comment moves lines, and no event
		return
	}
	out, log := *f.Outcome, *f.Outcome.History
	log.Annotations, out.History = saved.History.Annotations, &log
	f.Outcome = &out
}

// maxTaskErrors is how many different exceptions of tasks a report has.
const maxTaskErrors = 2

// noteSites adds the exceptions that ended tasks in silence, and why a process has no lines.
func (f *Found) noteSites() {
	log := f.Outcome.History
	a := log.Annotations
	if a == nil {
		return
	}
	for _, e := range f.taskErrors() {
		l, exception := a.Stack(e.Stack)[0], e.Exception
		if e.Message != "" {
			exception += ": " + e.Message
		}
		f.noteOnce(fmt.Sprintf("At %s an exception ended a task of an executor in %s, and nobody read it: %s, at %s:%d %s.",
			e.At, log.HostName(e.Client), exception, path.Base(l.File), l.Number, l.Function))
	}
	for _, name := range a.UnseenPackages {
		f.noteOnce(fmt.Sprintf("No stack had a frame of the package %s. Check its name.", name))
	}
	for i, u := range a.Unread {
		if !slices.ContainsFunc(a.Unread[:i], func(o recorded.Unread) bool { return o.Reason == u.Reason }) {
			f.noteOnce(fmt.Sprintf("The steps of %s name no lines, because %s.", log.HostName(u.Client), u.Reason))
		}
	}
}

// taskErrors returns the first exception of each kind before the finding. Those of the processes in its evidence come first.
func (f *Found) taskErrors() (shown []recorded.TaskError) {
	log := f.Outcome.History
	involved, end := map[int]bool{}, clock.Never
	var times []clock.Instant
	for _, op := range log.Ops {
		if slices.Contains(f.Finding.Evidence, op.Call) {
			involved[op.Client], times = true, append(times, max(op.CallAt, op.ReturnAt))
		}
	}
	for _, fact := range log.Facts {
		if slices.Contains(f.Finding.Evidence, fact.Seq) {
			involved[fact.Client], times = true, append(times, fact.At)
		}
	}
	if len(times) > 0 {
		end = slices.Max(times)
	}
	for _, wanted := range []bool{true, false} {
		for _, e := range log.Annotations.TaskErrors {
			same := func(o recorded.TaskError) bool { return o.Stack == e.Stack && o.Exception == e.Exception }
			if involved[e.Client] == wanted && e.At <= end && log.Annotations.Stack(e.Stack) != nil && !slices.ContainsFunc(shown, same) {
				shown = append(shown, e)
			}
		}
	}
	return shown[:min(len(shown), maxTaskErrors)]
}

func (f *Found) noteOnce(note string) {
	if !slices.Contains(f.Notes, note) {
		f.Notes = append(slices.Clip(f.Notes), note)
	}
}
