package driver

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// The pause between two attempts doubles, because each costs the start of a program.
const firstPause, lastPause, overduePause = 250 * time.Millisecond, 2 * time.Second, 10 * time.Second

// Reader is the probe of a workload. After the faults it repeats the final calls until they succeed, each time with a new
// driver and at the next server.
type Reader struct {
	session
	startProbe func() // starts the scenario's own probe, which must succeed first; nil if there is none
	attempt    *record.Call
	attempts   int // that have failed
	running    bool
	late       bool          // its time is over
	since      clock.Instant // when the faults were over
}

// NewReader returns a Reader that has not started.
func (r *Run) NewReader(name string, startProbe func()) *Reader {
	f := &Reader{startProbe: startProbe}
	f.init(r, name)
	return f
}

// Start makes the first attempt.
func (f *Reader) Start() {
	f.running, f.since, f.host = true, f.Kernel.Now(), 0
	f.State.Await(f.Now())
	f.after(0, f.try)
}

// Write makes one write before the faults, to see whether the system is ready. After an error the next goes to the next server.
func (f *Reader) Write(then func(error)) {
	f.writeAtStart(func(err error) {
		if err == nil {
			f.proc.End()
		} else {
			f.host++
		}
		then(err)
	})
}

func (f *Reader) writeAtStart(then func(error)) {
	call := workload.Call{Name: f.Calls()[0]}
	if f.Kind == workload.Register {
		call.Key = workload.Keys()[0]
	}
	f.awaitsStart = true
	f.Call(call, func(_ workload.Reply, err error) {
		f.awaitsStart = false
		then(err)
	})
}

// Failures returns how many attempts have failed.
func (f *Reader) Failures() int { return f.attempts }

// Overdue makes it try less often: its time is over, and it only shows whether the service recovers later.
func (f *Reader) Overdue() { f.late = true }

// ProgressAt returns the instant from which its time counts, or 0: see workload.State.ProgressAt.
func (f *Reader) ProgressAt() clock.Instant { return clock.Instant(f.State.ProgressAt()) }

// Alive reports whether it is still trying.
func (f *Reader) Alive() bool { return f.running }

// Stop gives up.
func (f *Reader) Stop() {
	f.cancel()
	f.proc.End()
	f.running = false
}

func (f *Reader) try() {
	f.attempt = &record.Call{Op: history.Op{Kind: history.Probe, Process: -1}}
	f.proc.Record(f.attempt)
	if f.startProbe == nil {
		f.read()
		return
	}
	f.startProbe()
	f.exited = func(succeeded bool, why string) {
		if succeeded {
			f.read()
		} else {
			f.end(errors.New("the probe ends with " + why))
		}
	}
}

func (f *Reader) read() {
	var hosts []string
	if first := f.host % len(f.Hosts); f.namesHost(workload.Read) {
		hosts = slices.Concat(f.Hosts[first:], f.Hosts[:first])
	}
	f.shared().Finish(f, hosts, func(last workload.Call, err error) {
		if err != nil {
			err = fmt.Errorf("%s: %w", last.Name, err)
		}
		f.end(err)
	})
}

// Call implements workload.Caller.
func (f *Reader) Call(c workload.Call, then func(workload.Reply, error)) {
	if host := slices.Index(f.Hosts, c.Replica.Host); host >= 0 && host != f.host%len(f.Hosts) {
		f.host = host
		if !f.HasCommands() { // a driver may keep its connection until an error
			f.proc.End()
		}
	}
	if c.Final && f.HasWorkers() {
		f.awaitWorkers(c, f.Kernel.Now().Add(f.Times.Patience), then)
	} else {
		f.session.Call(c, then)
	}
}

func (f *Reader) end(err error) {
	f.proc.End()
	if err == nil {
		f.proc.Record(record.Return{Call: f.attempt, Status: history.OK})
		f.running = false
		return
	}
	f.proc.Record(record.Return{Call: f.attempt, Status: history.Fail, Error: err.Error()})
	pause := min(firstPause<<min(f.attempts, 8), lastPause)
	if f.late {
		pause = overduePause
	}
	f.after(pause, f.try)
	f.attempts++
	f.host++
}

// awaitWorkers is the final read of jobs. It succeeds once a job that was submitted after the faults is done: until then
// a missing job may only be waiting for a worker.
func (f *Reader) awaitWorkers(c workload.Call, deadline clock.Instant, then func(workload.Reply, error)) {
	done, working := f.jobsDone()
	f.State.Found(f.Now(), done...)
	if !working && f.Kernel.Now() < max(deadline, clock.Instant(f.State.FoundAt()+f.Times.Patience)) {
		f.after(firstPause, func() { f.awaitWorkers(c, deadline, then) })
		return
	}
	a := answer{reply: workload.Reply{Values: done}}
	if !working {
		a.err = fmt.Errorf("no worker declared a new job done within %v, which is half of settle", f.Times.Patience)
	}
	f.begin(c, then)
	f.finish(a)
}

func (f *Reader) jobsDone() (done []string, working bool) {
	fresh := map[history.JSON]bool{}
	for i := range f.Log.Ops {
		switch op := &f.Log.Ops[i]; {
		case op.Kind != history.Operation:
		case op.Name == opname.Submit:
			fresh[op.Args] = op.CallAt >= f.since
		case op.Name == opname.Done:
			var job string
			if op.Args.Decode(&job) == nil {
				done, working = append(done, job), working || fresh[op.Args]
			}
		}
	}
	return done, working
}
