package runchecks

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/logline"
)

// loggedMistake is a programming error in the output of a process.
type loggedMistake struct {
	line *history.Op
	frames.Error
	place *history.Site // nil without a trace
	// repeats are the later ones of the same type and place.
	repeats []loggedMistake
}

func (m loggedMistake) subject() string {
	if m.place == nil {
		return m.Type
	}
	return m.Type + " in " + m.place.Function
}

// loggedMistakes returns the first of each type and place.
func loggedMistakes(log *history.Log) (all []loggedMistake) {
	lines := map[int][]string{}
	var found []loggedMistake
	var numbers []int // of their lines
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Kind != history.Note || op.Source == history.FromSimulator {
			continue
		}
		if e, ok := frames.FindMistake(op.Name); ok {
			found, numbers = append(found, loggedMistake{line: op, Error: e}), append(numbers, len(lines[op.Client]))
		}
		lines[op.Client] = append(lines[op.Client], op.Name)
	}
	for i, m := range found {
		m.place = frames.RaisedAt(lines[m.line.Client], numbers[i])
		if k := slices.IndexFunc(all, func(other loggedMistake) bool { return other.subject() == m.subject() }); k >= 0 {
			all[k].repeats = append(all[k].repeats, m)
		} else {
			all = append(all, m)
		}
	}
	// A logger often quotes an exception in its message, and then prints its trace.
	traced := slices.Clone(all)
	return slices.DeleteFunc(all, func(m loggedMistake) bool {
		return m.place == nil && slices.ContainsFunc(traced, func(other loggedMistake) bool { return other.place != nil && other.Type == m.Type })
	})
}

// recordTime is how long a process may take to print one error, with its heading and its trace.
const recordTime = 2 * time.Millisecond

// isRetried reports whether the process has announced a retry with each occurrence, and has got over the error after the faults.
func (m loggedMistake) isRetried(log *history.Log) bool {
	healed := held.Of(log).Healed
	for _, o := range append([]loggedMistake{m}, m.repeats...) {
		announces := func(op history.Op) bool {
			isNear := op.Kind == history.Note && op.Client == o.line.Client && op.CallAt.Sub(o.line.CallAt).Abs() <= recordTime
			return isNear && !strings.HasPrefix(op.Name, " ") && logline.SaysRetry(op.Name) // an indented line quotes the source
		}
		if healed != nil && o.line.CallAt.Sub(healed.At) > held.RestTime || !slices.ContainsFunc(log.Ops, announces) {
			return false
		}
	}
	return true
}

// LoggedErrors warns of the programming errors that processes first log after a fault, survive, and do not retry. A run without
// faults must still confirm that: see WithoutUsualErrors.
func LoggedErrors(log *history.Log) (all []history.Warning) {
	first := slices.IndexFunc(log.Facts, func(f history.Fact) bool { return f.Kind == history.FaultOn })
	if first < 0 {
		return nil
	}
	for _, m := range loggedMistakes(log) {
		if m.line.Call < log.Facts[first].Seq || endsSomething(log, m) || m.isRetried(log) {
			continue
		}
		all = append(all, m.warning(log))
	}
	return all
}

// warning has the same kind and subject whoever is to blame, because tests accept it by those.
func (m loggedMistake) warning(log *history.Log) history.Warning {
	what, remedy := "a programming error", "fix it, since the code that it interrupted may have left its work undone"
	defect := ""
	if d, named := m.defect(log); named && d.Workaround != "" {
		defect = d.Name
		what = fmt.Sprintf("the exception of %s, a known defect of %s", d.Name, d.Title)
		remedy = fmt.Sprintf("%s (see zoobreak's %s); if the program does that, accept %s", d.Workaround, d.Example, d.Name)
	} else if m.place != nil {
		what += fmt.Sprintf(" from %s:%d (%s)", path.Base(m.place.File), m.place.Line, m.place.Function)
	}
	message := fmt.Sprintf("at %s, and only with faults, %s logs %s: %.200s", m.line.CallAt, log.HostName(m.line.Client), what, m.Text)
	return history.Warning{Kind: warnings.LoggedError, Subject: m.subject(), Message: message, Remedy: remedy, Defect: defect}
}

// defect returns the defect of a library that explains all its occurrences. Without a trace, the user's own errors have the same subject.
func (m loggedMistake) defect(log *history.Log) (d defects.Defect, named bool) {
	x := held.Of(log)
	isUnexplained := func(later loggedMistake) bool {
		other, _ := defects.OfLogged(x, later.line, later.Error)
		return other.Name != d.Name
	}
	d, named = defects.OfLogged(x, m.line, m.Error)
	return d, named && !slices.ContainsFunc(m.repeats, isUnexplained)
}

// endsSomething reports whether an error of that type has ended the process or a part of it, which other rules report.
func endsSomething(log *history.Log, m loggedMistake) bool {
	is := func(message string) bool { return frames.ParseError(message).Type == m.Type }
	for _, c := range log.End.BackgroundCrashes {
		if c.Client == m.line.Client && is(c.Failure.Message) {
			return true
		}
	}
	for _, c := range log.End.ProvokedCrashes {
		if c.Client == m.line.Client && c.Part != "" && is(c.Failure.Message) {
			return true
		}
	}
	return slices.ContainsFunc(log.Facts, func(f history.Fact) bool {
		return isCrash(&f) && f.Client == m.line.Client && (is(f.Guest.Failure.Message) || f.Guest.Failure.Test != nil && is(f.Guest.Failure.Test.Message))
	})
}

// WithoutUsualErrors drops those of LoggedErrors that are also in the history of a run without faults.
func WithoutUsualErrors(warnings []history.Warning, calm *history.Log) []history.Warning {
	usual := loggedMistakes(calm)
	return slices.DeleteFunc(warnings, func(w history.Warning) bool {
		return slices.ContainsFunc(usual, func(m loggedMistake) bool { return m.subject() == w.Subject })
	})
}
