package deployment

import (
	"fmt"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// SuperviseGoClient returns what judges the exits of a client that is a Go function, as those of a built program are judged.
// It either restarts the client, or calls end in an event of the same instant.
func (d *Deployment) SuperviseGoClient(client int) func(x guest.Exit, startedAt clock.Instant, end func()) {
	r := &clientRestarts{d: d, client: client}
	return func(x guest.Exit, startedAt clock.Instant, end func()) {
		f := history.ProcessFailure{Kind: history.Crashed, Exit: fmt.Sprint("exit code ", x.Code), Message: x.LastLine.Line, Error: x.LastLine.Line}
		if len(x.Stack) > 0 {
			f.Caller = x.Stack[0].Function
		}
		if x.Code != 0 && !x.WasTold {
			exit := trap.ErrorExit{StartedAt: startedAt, Breaks: x.Breaks, Message: f.Message}
			if x.LastLine.At == d.now() {
				exit.LastWords = f.Message
			}
			f.Lost = r.lossBehind(exit)
			x.Record.Do(record.Fact{Kind: history.ProcessFailed, Guest: &history.Guest{Failure: &f}})
		}
		if f.Lost != nil {
			r.exited()
			return
		}
		d.sim.Kernel.At(d.now(), d.sim.Kernel.Register("exit of "+history.ClientName(client), finalExit(end)), 0, 0)
	}
}

type finalExit func()

// Fire implements kernel.Handler.
func (end finalExit) Fire(int32, uint64) { end() }

// Describe implements kernel.Describer.
func (finalExit) Describe(int32, uint64) string { return "the process that has exited is removed" }
