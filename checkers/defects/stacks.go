package defects

import (
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
)

// isIn reports whether the stack is in a function of a library, which has not called back into the user's code.
func (s *symptom) isIn(file, function string) bool {
	for _, f := range s.stack {
		if frames.IsUsers(f) && f.Package != currentZK {
			return false
		}
		if f.Origin != history.InStandard && path.Base(f.File) == file && lastName(f.Function) == function {
			return true
		}
	}
	return false
}

// mayWaitIn is also true of a waiter without a stack. Confirmed then decides.
func (s *symptom) mayWaitIn(file, function string) bool {
	return s.waiter != 0 && (s.stack == nil || s.isIn(file, function))
}

// lastName returns that of a function or a class without what encloses it.
func lastName(name string) string { return name[strings.LastIndexAny(name, ".$")+1:] }

// stacksOf returns the stack of the main thread of a process that hangs, or those of the others if it only joins them.
func (s *symptom) stacksOf(hang *history.Fact) (others []*history.Fact) {
	joins := func(f history.Site) bool { return f.Origin == history.InStandard && lastName(f.Function) == "join" }
	for i := range s.Facts {
		switch f := &s.Facts[i]; {
		case f.Kind != history.StackPrinted || f.Client != hang.Client || f.At != hang.At || f.Guest == nil || f.Guest.Group == nil:
		case slices.ContainsFunc(f.Guest.Group.Stack, joins):
		case f.Guest.Group.Main:
			return []*history.Fact{f}
		default:
			others = append(others, f)
		}
	}
	return others
}

// exceptionOf returns the simple name of the exception that ended a process or its test.
func exceptionOf(f *history.ProcessFailure) string {
	if f.Test != nil {
		name, _, _ := strings.Cut(f.Test.Message, ":")
		return lastName(name)
	}
	return lastName(f.Exception)
}

// traceOf returns the frames that Java has printed for the exception of a failure, innermost first.
func (s *symptom) traceOf(failure *history.Fact) (stack []history.Site) {
	exception, isOpen := exceptionOf(failure.Guest.Failure), false
	for i := range s.Ops {
		op := &s.Ops[i]
		if op.Kind != history.Note || op.Client != failure.Client || op.CallAt > failure.At || exception == "" {
			continue
		}
		if f, isFrame := frames.Parse(op.Name); !isFrame {
			if isOpen = strings.Contains(op.Name, exception); isOpen {
				stack = nil
			}
		} else if isOpen && f.Format == frames.JavaTrace {
			stack = append(stack, f.Site)
		}
	}
	return stack
}
