package trial

import (
	"context"
	"errors"
	"fmt"
)

// Halt is a reason to make no more runs that has nothing to do with them. It is 0 if there is none.
type Halt uint8

// The halts.
const (
	Interrupted Halt = 1 << iota
	OutOfTime        // the caller's context has reached its deadline
	Overtime         // a hunt for a time has ended the runs that went on too long after it
	Overdue          // the pool's deadline has ended a run, which may have been hanging
)

// The errors of runs that were ended.
var (
	ErrInterrupted = errors.New("the run was interrupted")
	ErrDeadline    = errors.New("a run had not ended when the time budget ran out")
	ErrOvertime    = fmt.Errorf("%w", ErrDeadline)
)

// HaltOf returns the halt that an error reports.
func HaltOf(err error) Halt {
	switch {
	case errors.Is(err, ErrInterrupted), errors.Is(err, context.Canceled):
		return Interrupted
	case errors.Is(err, context.DeadlineExceeded):
		return OutOfTime
	case errors.Is(err, ErrOvertime):
		return Overtime
	case errors.Is(err, ErrDeadline):
		return Overdue
	}
	return 0
}

// RefusedError says why a request cannot be run: the mistake is the caller's.
type RefusedError struct{ Why string }

func (e *RefusedError) Error() string { return e.Why }
