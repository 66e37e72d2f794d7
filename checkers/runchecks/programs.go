package runchecks

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/traceback"
)

// idle is how long a program may neither begin an operation nor end, once the faults are over and no other program
// makes progress. It allows for the sessions of dead clients to expire.
const idle = 8 * time.Second

// Programs checks that no program of a built-in client panics, and that each ends once the faults are over.
type Programs struct {
	Hindrance string // the knob that may keep correct servers from making progress, if there is one
}

func (Programs) Name() string { return "programs" }

func (p Programs) Check(log *history.Log) outcome.Check {
	c := outcome.Check{Name: p.Name()}
	find := func(rule, shape, quote, message string) {
		c.Findings = append(c.Findings, outcome.Finding{Checker: c.Name, Rule: rule, Class: outcome.Bug, Message: message, Quote: quote, Signature: rule + ": " + shape})
	}
	var started []int
	var healed clock.Instant
	for i := range log.Facts {
		switch f := &log.Facts[i]; {
		case f.Kind == history.ClientStarted && !slices.Contains(started, f.Client):
			started = append(started, f.Client)
		case f.Kind == history.Healed || f.Kind == history.CoreHealed:
			healed = f.At
		}
	}
	c.Examined = len(started)
	switch end := log.End; {
	case end == nil:
		c.Reason = checkers.NoEnd
	case end.Panic != "":
		first, _, _ := strings.Cut(end.Panic, "\n")
		message, stack := traceback.Parse(end.Panic)
		find("program-panic", Shape(first), "A program under test does not panic.", message)
		c.Findings[0].Stack = stack
	case end.Complete():
		for _, u := range end.Unfinished {
			if stuck := !u.Idle && log.Quiet(max(u.Since, healed), end.At) > idle; stuck && p.Hindrance != "" {
				c.Reason = p.Hindrance
			} else if stuck {
				find("program-stuck", "neither goes on nor ends", "A program ends within a bounded time after the last fault.", describeStuck(u))
			}
		}
	}
	c.Settle()
	return c
}

func describeStuck(u history.Unfinished) string {
	first := fmt.Sprintf("the program of %s has not ended", checkers.ClientName(u.Client))
	if u.Down {
		return first + ": its process is down"
	}
	return strings.Join(append([]string{first}, u.Waits...), "\n")
}
