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

func replayKeyOf(q worker.Request) replayKey {
	return replayKey{q.Scenario, string(q.Plan), q.Trace, q.ProcessSites}
}

// once returns a function that runs each plan only once.
func (m *replayMemo) once(run runFunc) runFunc {
	if m == nil {
		return run
	}
	return func(q worker.Request) (*outcome.Outcome, error) {
		if out := (*m)[replayKeyOf(q)]; out != nil {
			return out, nil
		}
		out, err := run(q)
		if err == nil {
			m.add(q, out)
		}
		return out, err
	}
}

// add keeps a run, unless it has lost its history, as an interrupted one may.
func (m *replayMemo) add(q worker.Request, out *outcome.Outcome) {
	if m == nil || out.History == nil {
		return
	}
	if *m == nil {
		*m = replayMemo{}
	}
	(*m)[replayKeyOf(q)] = out
}
