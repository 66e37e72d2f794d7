package campaign

import (
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// replayMemo has the replays of real processes that a hunt has made for its findings. One run often shows several findings,
// and those that are not shrunk have the same plan. A nil replayMemo keeps nothing.
type replayMemo map[replayKey]*outcome.Outcome

type replayKey struct {
	scenario, plan string
	trace, sites   bool // only a replay in a new process has one
}

type runFunc = func(worker.Request) (*outcome.Outcome, error)

// once returns a function that runs each plan only once. It keeps no run that has lost its history, as an interrupted one may.
func (m *replayMemo) once(run runFunc) runFunc {
	if m == nil {
		return run
	}
	if *m == nil {
		*m = replayMemo{}
	}
	return func(q worker.Request) (*outcome.Outcome, error) {
		key := replayKey{q.Scenario, string(q.Plan), q.Trace, q.ProcessSites}
		if out := (*m)[key]; out != nil {
			return out, nil
		}
		out, err := run(q)
		if err == nil && out.History != nil {
			(*m)[key] = out
		}
		return out, err
	}
}
