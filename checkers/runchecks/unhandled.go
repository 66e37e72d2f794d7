package runchecks

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// endsOfParts take the name of a host.
var endsOfParts = map[recorded.ProgramPart]string{
	recorded.MainThread:   "an uncaught exception ends the main thread of %s",
	recorded.ExitHandler:  "an exception ends an exit handler of %s",
	recorded.Task:         "%s logs that an exception has ended one of its tasks",
	recorded.PeriodicTask: "an exception ends a periodic task of %s, which never runs again",
	recorded.FutureTask:   "an exception ends a task of %s, and nobody reads its future",
	recorded.Callback:     "an exception ends a callback of %s, and its library only logs that",
	recorded.CaughtCheck:  "an assertion of %s fails, and is only logged",
	recorded.TestBody:     "the test fails in %s, which is killed before it can report that",
}

// Unhandled describes an exception that has ended a part of a program.
func Unhandled(log *history.Log, c recorded.ProvokedCrash) outcome.Finding {
	f := Provoked(log, c)
	f.Message = fmt.Sprintf("at %s %s: %s", c.At, fmt.Sprintf(endsOfParts[c.Part], log.HostName(c.Client)), c.Failure.Message)
	f.Quote = "Each exception of a task or a callback is handled."
	return f
}
