package recipes

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// The operations of who has tasks done by others (workloads/drill). Value is the number of the
// task, and Token that of the worker to which it was given.
const (
	task     = "task"      // somebody has it done
	carryOut = history.Job // a worker does it
)

const (
	taskChecker  = "recipe-tasks"
	ExecutedRule = "EXECUTED"
	DoneAgain    = "task was done again"
)

var taskRules = []checkers.Rule{
	{ID: ExecutedRule, Checker: taskChecker, Quote: "A task's reported result comes from a worker that completed it.", Class: outcome.Bug, Severity: checkers.Safety, Threat: DoneAgain},
}

// Tasks judges what is said to be done. That nothing is lost judges Live: a task that nobody does
// never ends.
func Tasks() checkers.Checker {
	return checkers.New(taskChecker, of(taskChecker), func(e *checkers.Evidence, r *checkers.Result) {
		type job struct {
			dir         wire.Path
			task, token int64
		}
		done := map[job]uint64{} // and when it was
		times := map[job]int{}   // how often each task was, whoever did it
		for i := range e.Ops {
			if op := &e.Ops[i]; op.Kind == history.Recipe && op.Name == carryOut && op.Status == history.OK {
				done[job{op.Path, op.Value, op.Token}] = op.Return
				if times[job{op.Path, op.Value, 0}]++; times[job{op.Path, op.Value, 0}] > 1 {
					r.Threat(DoneAgain, 1)
				}
			}
		}
		for i := range e.Ops {
			op := &e.Ops[i]
			if op.Kind != history.Recipe || op.Name != task || op.Status != history.OK {
				continue
			}
			r.Examined(1)
			if at, known := done[job{op.Path, op.Value, op.Token}]; !known || at > op.Return {
				r.Find(ExecutedRule, "said to be done", outcome.Bug, []uint64{op.Call},
					"%s learned at %s that task %d of %s was completed by the worker with token %d, but that worker did not complete it",
					checkers.ClientName(op.Client), op.ReturnAt, op.Value, op.Path, op.Token)
			}
		}
	})
}
