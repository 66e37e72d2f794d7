package worker

import (
	"encoding/json"
	"fmt"
	"io"
	"runtime"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/codecov"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/exact/layer"
	"github.com/zoobreak/zoobreak/sim/host/trap/affinity"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// Serve answers requests until the input ends. Find returns a scenario by name.
func Serve(in io.Reader, out io.Writer, find func(string) (*scenarios.Scenario, error)) error {
	return ServeMonitored(in, out, find, func() *outcome.Finding { return nil })
}

// A Monitor says what has gone wrong in the worker's own process, where no checker looks, or nil. It is asked when a run
// is judged, and again when its guests are wound down. What it finds cannot be undone, so the worker runs no other.
type Monitor func() *outcome.Finding

// judge puts what it finds before what the checkers have found, which may well come of it.
func (m Monitor) judge(out *outcome.Outcome, log *history.Log) {
	f := m()
	if f == nil {
		return
	}
	placeAssertions(f, log)
	out.Checks = slices.Insert(out.Checks, 0, failedCheck(*f))
	judge.Settle(out, judge.Needs{})
}

// placeAssertions pairs the failed assertions of a Go test with the facts that have their processes and times. F has the whole
// log of the test, and stands for the first. A fact gets the text of its assertion, so that a saved history is judged alike.
func placeAssertions(f *outcome.Finding, log *history.Log) {
	each, n := f.Repeats, 0
	for i := range log.Facts {
		fact := &log.Facts[i]
		if fact.Kind != history.TestFailed {
			continue
		}
		if n == 0 {
			f.Evidence = append(f.Evidence, fact.Seq)
		}
		if n < len(each) && each[n].Rule == "" {
			each[n].Evidence = []uint64{fact.Seq}
			if each[n].Assertion != nil {
				fact.Guest.Error = each[n].Message + "\n" + each[n].Detail
			}
		}
		n++
	}
	if len(each) > 0 && each[0].Rule == "" {
		f.Repeats = each[1:]
	}
}

// ServeMonitored is Serve with a monitor.
func ServeMonitored(in io.Reader, out io.Writer, find func(string) (*scenarios.Scenario, error), monitor Monitor) error {
	layer.Pause()
	requests, answers := json.NewDecoder(in), json.NewEncoder(out)
	find = once(find)
	kept := &workerState{inputs: pathSet{}}
	defer kept.counters.Restore()
	defer kept.snapshots.Close()
	var pin affinity.Pin
	defer pin.Release()
	var garbage collector
	for first := true; ; first = false {
		var q request
		err := requests.Decode(&q)
		if err == io.EOF {
			return nil
		}
		// A request of another protocol may have fields of other types. Its number is decoded nevertheless.
		if why := mismatch(q.Protocol, protocol); why != "" && (err == nil || q.Protocol != 0) {
			return answers.Encode(answer{Protocol: protocol, Error: why})
		}
		if err != nil {
			return fmt.Errorf("worker: bad request: %w", err)
		}
		if first {
			answers.Encode(answer{Protocol: protocol})
		}
		ended := pin.Release
		if s, err := find(q.Of.Name); err == nil && hasCommands(s) && runtime.GOMAXPROCS(0) == 1 { // otherwise this process is more than a worker
			ended = pin.Measure()
			garbage.collectIfLarge()
		}
		if clean := serveOne(q, answers, find, monitor, kept); !clean || monitor() != nil {
			return nil
		}
		ended()
		if err := answers.Encode(answer{Ready: true}); err != nil {
			return err
		}
	}
}

// workerState is what a worker keeps between runs.
type workerState struct {
	counters  codecov.Counters
	snapshots tape.Cache
	inputs    pathSet // that it has reported
}

// once asks for each scenario once: who has hundreds makes all of them to find one, and that took
// a quarter of the time of a short run.
func once(find func(string) (*scenarios.Scenario, error)) func(string) (*scenarios.Scenario, error) {
	found := map[string]*scenarios.Scenario{}
	return func(name string) (s *scenarios.Scenario, err error) {
		if s = found[name]; s == nil {
			if s, err = find(name); err == nil {
				found[name] = s
			}
		}
		return s, err
	}
}

// serveOne runs one plan and reports whether this process may run another.
func serveOne(q request, answers *json.Encoder, find func(string) (*scenarios.Scenario, error), monitor Monitor, kept *workerState) (clean bool) {
	s, err := find(q.Of.Name)
	var plan *scenarios.Plan
	if err == nil && q.CPULimit > 0 && !s.HasGuests() { // guests have a watchdog of their own
		defer limitRun(q.CPULimit)()
	}
	if err == nil && q.Acceptances {
		answers.Encode(answer{Acceptances: s.Settings.Accept})
		return true
	}
	if err == nil && q.Try != nil {
		answers.Encode(drawn(s, q.Source))
		return true
	}
	if err == nil {
		plan, err = q.PlanFor(s)
	}
	if err != nil {
		answers.Encode(answer{Error: err.Error()})
		return true
	}
	if q.Saved != nil {
		var a answer
		a.Outcome = scenarios.Recheck(s, plan, q.Saved)
		answers.Encode(a)
		return true
	}
	if hasCommands(s) {
		answers.Encode(answer{Slow: true})
	}
	if q.Mode == trial.SecondRun {
		scenarios.Run(s, plan, scenarios.Options{Open: new(judge.OpenPoints)}) // nobody needs its verdict
	}
	r := &servedRun{request: q, scenario: s, plan: plan, answers: answers, monitor: monitor, kept: kept}
	return r.run()
}

// serversHaveDisks reports whether all servers are guests that cannot have made real files.
func serversHaveDisks(s *scenarios.Scenario) bool {
	return s.Service != nil && len(s.Service.Roles) > 0 && !slices.ContainsFunc(s.Service.Roles, func(r scenarios.Role) bool { return !r.Disk })
}

// writer returns how an outcome is written, with the time since now, on a goroutine that begins
// here. It may be asked for from within the bubble of a guest, where time is virtual: a
// difference of the two would be of centuries.
func writer(answers *json.Encoder, disposable bool) (write func(answer), end func()) {
	start, cpu, outcomes, written := time.Now(), cpuTime(), make(chan answer), make(chan struct{})
	go func() {
		for a := range outcomes {
			a.Outcome.WallNS, a.CPU = int64(time.Since(start)), cpuTime()-cpu
			a.Disposable = disposable && !a.Outcome.Memory.IsChanged() // the test may check that memory after its hunt
			answers.Encode(a)
			written <- struct{}{}
		}
	}()
	write = func(a answer) {
		outcomes <- a
		<-written
	}
	return write, func() { close(outcomes) }
}

// oneIn is how many runs of a sample are searched for an order.
const oneIn = 20

func crossCheck(keep trial.Evidence) uint64 {
	if keep.Has(trial.Sample) {
		return oneIn
	}
	return 1
}

// drawn answers a trial that has a try, and so asks only for its plan and outline.
func drawn(s *scenarios.Scenario, from trial.Source) answer {
	outline := scenarios.Outline(s, *from.Try)
	if !outline.Exists {
		return answer{}
	}
	p, err := from.Draw(s)
	if err != nil {
		return answer{Error: err.Error()}
	}
	return answer{Result: trial.Result{Planning: trial.Planning{Outline: outline, Drawn: p.Compact()}}}
}
