package properties

import (
	"errors"
	"fmt"
	"path"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Source has properties whose functions run in another process.
type Source interface {
	// Properties returns the same ones at each call, and none if the process cannot name them.
	Properties() []Property
	// Broken returns nil as long as the process has answered every call. After that its properties check nothing.
	Broken() *history.SetupError
	// WatchFiles, before the first call of Properties, makes Files return the real files that the process has read so far.
	WatchFiles()
	Files() []string
}

// Failure is the error of a property that a Source has.
type Failure struct {
	Message string
	Stack   []recorded.Line // the user's frames, innermost first
	Threw   bool            // it is no failed assertion but another exception, which counts as a panic does
}

func (f *Failure) Error() string {
	if len(f.Stack) == 0 {
		return f.Message
	}
	return fmt.Sprintf("%s (%s:%d)", f.Message, path.Base(f.Stack[0].File), f.Stack[0].Number)
}

// takeFailure keeps the stack of a Failure. It returns the result of the call, which is nil if that has thrown.
func (e *evaluation) takeFailure(err error) error {
	var failure *Failure
	if !errors.As(err, &failure) {
		return err
	}
	e.stack = failure.Stack
	if !failure.Threw {
		return err
	}
	e.message = failure.Error()
	f := e.finding(PanicRule)
	f.Message = fmt.Sprintf("the property %q throws an exception, which is a mistake in the test: %s", e.property.Name, e.message)
	e.panicked = &f
	return nil
}
