package worker

import (
	"encoding/json"
	"fmt"
	"io"
	"runtime"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/codecov"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/divergence"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/trap/affinity"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// Request asks a worker for one run.
type Request struct {
	Scenario string          `json:"scenario"`
	Seed     scenarios.Seed  `json:"seed,omitzero"` // draws the plan, unless Plan is given
	Plan     json.RawMessage `json:"plan,omitempty"`
	Bugs     []string        `json:"bugs,omitempty"`    // added to those of the plan
	Schedule guest.Schedule  `json:"schedule,omitzero"` // of a drawn plan
	History  bool            `json:"history,omitempty"`
	Trace    bool            `json:"trace,omitempty"`
	Until    uint64          `json:"until,omitempty"`
	// HistoryOfFailure is History for a run that fails, so that a slow run need not be repeated for its timeline.
	HistoryOfFailure bool `json:"history_of_failure,omitempty"`
	// CallSites adds to History where Go programs made their requests. It is for the run that a report shows.
	CallSites bool `json:"call_sites,omitempty"`
	// ProcessSites does the same for real processes of Java and Python. It reads them, so only a repeated run should have it.
	ProcessSites bool `json:"process_sites,omitempty"`
	// Fresh asks for a new process and no snapshot, as Pool.RunFresh does. Such a run needs no audit.
	Fresh bool `json:"-"`
	// Shared is that of scenarios.Options.
	Shared time.Duration `json:"shared_ns,omitempty"`
	// Output sends each line of real processes to the pool's Output, as it is written.
	Output bool `json:"output,omitempty"`
	// Saved, if set, is a saved run of the plan, with its history. It is judged again, and nothing is run.
	Saved *outcome.Outcome `json:"saved,omitempty"`
	// Sample lets the models search only a few of the runs that pass: see scenarios.Options.CrossCheck.
	Sample bool `json:"sample,omitempty"`
	States bool `json:"states,omitempty"` // tell in which the run was
	Asked  bool `json:"asked,omitempty"`  // tell which bugs could have made a difference
	Code   bool `json:"code,omitempty"`   // report code coverage, if the worker is instrumented

	CrashPoints bool `json:"crash_points,omitempty"` // see scenarios.Options
	SecondPlan  bool `json:"second_plan,omitempty"`  // asks for SecondPlan and PropertyPlans in the Answer

	// Loops are the signatures of busy loops that other runs had. The watchdog reports these without its usual patience.
	Loops []string `json:"loops,omitempty"`
	// CPULimit is that of the Pool.
	CPULimit time.Duration `json:"cpu_limit_ns,omitempty"`

	Look *divergence.Window `json:"look,omitempty"` // instead of Trace and Until
}

// answer is a line from a worker: the outcome of the run, and then, after its guests are
// wound down, that it is ready for another. A worker that cannot wind them down ends
// instead; its outcome stands.
type answer struct {
	trial.Result
	Error string `json:"error,omitempty"`
	Ready bool   `json:"ready,omitempty"`
	// Slow comes on a line of its own before a run with real processes, which may take minutes.
	Slow bool `json:"slow,omitempty"`
	// Printed comes on lines of its own during such a run: see Request.Output.
	Printed *history.OutputLine `json:"printed,omitempty"`
	// Disposable says that winding the guests down frees nothing outside the worker, so it may be killed instead.
	Disposable bool `json:"disposable,omitempty"`
	// Inputs are the real files that no earlier run of the worker has read.
	Inputs []string `json:"inputs,omitempty"`
}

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
	out.Verdict, out.Reason = outcome.Fail, ""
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
	requests, answers := json.NewDecoder(in), json.NewEncoder(out)
	find = once(find)
	kept := &workerState{inputs: pathSet{}}
	defer kept.counters.Restore()
	defer kept.snapshots.Close()
	var pin affinity.Pin
	defer pin.Release()
	var garbage collector
	for {
		var q controlRequest
		if err := requests.Decode(&q); err != nil {
			if err == io.EOF {
				return nil
			}
			return fmt.Errorf("worker: bad request: %w", err)
		}
		ended := pin.Release
		if s, err := find(q.Scenario); err == nil && hasCommands(s) && runtime.GOMAXPROCS(0) == 1 { // otherwise this process is more than a worker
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
func serveOne(q controlRequest, answers *json.Encoder, find func(string) (*scenarios.Scenario, error), monitor Monitor, kept *workerState) (clean bool) {
	s, err := find(q.Scenario)
	var plan *scenarios.Plan
	if err == nil && q.CPULimit > 0 && !s.HasGuests() { // guests have a watchdog of their own
		defer limitRun(q.CPULimit)()
	}
	if err == nil && q.Planned.Draw != nil {
		answers.Encode(q.drawn(s))
		return true
	}
	if err == nil {
		plan, err = q.plan(s)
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
	if q.Control == trial.SecondRun {
		scenarios.Run(s, plan, scenarios.Options{})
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
			a.Disposable = disposable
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

func (q Request) crossCheck() uint64 {
	if q.Sample {
		return oneIn
	}
	return 1
}

func (q Request) plan(s *scenarios.Scenario) (*scenarios.Plan, error) {
	if q.Plan != nil {
		p, err := scenarios.ParsePlan(q.Plan)
		if err != nil {
			return nil, err
		}
		p.Bugs = append(p.Bugs, q.Bugs...)
		return p, s.Admit(p)
	}
	return q.Draw(s)
}

// Draw draws the plan of a request that has none.
func (q Request) Draw(s *scenarios.Scenario) (*scenarios.Plan, error) {
	p, err := s.DrawSeed(q.Seed, q.Bugs...)
	trial.Schedule(s, p, q.Schedule)
	return p, err
}
