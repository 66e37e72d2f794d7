package reports

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// firstCause names the exception with which a process began to fail, if it was passed on inside the one that ended the process.
// Otherwise it returns "". The last exception, such as Java's ExecutionException, only says who waited for the result.
func (f Finding) firstCause() string {
	if f.Outcome == nil || f.Outcome.History == nil {
		return ""
	}
	log := f.Outcome.History
	i := slices.IndexFunc(log.Facts, func(x history.Fact) bool { return isCrash(&x) && slices.Contains(f.Finding.Evidence, x.Seq) })
	if i < 0 || log.Facts[i].Seq != slices.Max(f.Finding.Evidence) {
		return ""
	}
	e, stack := frames.FirstCause(lastWordsOf(log, &log.Facts[i]))
	if len(stack) == 0 {
		return ""
	}
	top := (&history.Group{Stack: stack}).Top()
	return fmt.Sprintf("; first raised in %s (%s:%d) as %s", name(top.Name()), name(path.Base(top.File)), top.Line, output.Abridge(e.Text))
}

// lastWordsOf returns the lines of the last trace that a process printed before a crash with an exception or a failed test.
func lastWordsOf(log *history.Log, crash *history.Fact) (lines []string) {
	if crash.Guest == nil || crash.Guest.Failure == nil || crash.Guest.Failure.Exception == "" && crash.Guest.Failure.Test == nil {
		return nil
	}
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Kind == history.Note && op.Client == crash.Client && op.Call < crash.Seq && crash.At.Sub(op.CallAt) <= long {
			lines = append(lines, strings.Split(op.Name, "\n")...)
		}
	}
	return lines
}
