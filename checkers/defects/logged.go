package defects

import (
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/held"
)

// nullPathText is how Java 15 and later describe the exception of curator/null-path. It names a variable of Curator's lock.
const nullPathText = `"String.substring(int)" because "ourPath" is null`

// OfLogged returns the defect that explains an exception which a program has caught and logged in a line, if the history alone proves it.
func OfLogged(x *held.Index, line *history.Op, e frames.Error) (Defect, bool) {
	failure := &history.ProcessFailure{Exception: e.Type}
	s := symptom{Index: x, by: line.Call, stack: traceBelow(x, line)}
	s.failure = &history.Fact{Client: line.Client, At: line.CallAt, Guest: &history.Guest{Failure: failure}}
	if s.stack == nil && strings.Contains(e.Text, nullPathText) {
		s.stack = []history.Site{frames.Java("org.apache.curator.framework.recipes.locks.LockInternals.internalLockLoop", "LockInternals.java", 0)}
	}
	p, found := s.recognize()
	return p.Defect, found && len(p.recipe) == 0
}

// traceBelow returns the frames of Java that a process has printed right after a line, innermost first.
func traceBelow(x *held.Index, line *history.Op) (stack []history.Site) {
	for i := range x.Ops {
		op := &x.Ops[i]
		if op.Call <= line.Call || op.Kind != history.Note || op.Client != line.Client {
			continue
		}
		f, _ := frames.Parse(op.Name)
		if f.Format != frames.JavaTrace {
			break
		}
		stack = append(stack, f.Site)
	}
	return stack
}
