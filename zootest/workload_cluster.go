package zootest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// workloadRun is the programs of a cluster that has a Workload.
type workloadRun struct {
	workload Workload
	times    workload.Times
	duration time.Duration
	role     string               // of the servers that clients connect to
	probe    func(*Process) error // the cluster's own, or nil
}

// withWorkload returns the cluster with the roles and the probe of its Workload in place of it.
func (c Cluster) withWorkload() Cluster {
	timeout := cmp.Or(c.Timeout, defaults.Timeout)
	settle := cmp.Or(c.Settle, defaults.Settle(timeout))
	w := workloadRun{workload: c.Workload, probe: c.Probe, duration: cmp.Or(c.Duration, defaults.Duration)}
	w.times = c.Workload.describe().Paced(workload.TimesFor(w.duration, timeout, settle), w.duration)
	if len(c.Servers) == 0 {
		c.Servers = []Role{{Name: "engine", Count: 1, Disk: true, SyncCommitsName: true, Run: w.runEngine}}
		c.Probe = w.awaitEngine
	} else {
		w.role = c.Servers[0].Name
		c.Clients = append(slices.Clip(c.Clients), Role{Name: "workload", Count: c.Workload.describe().ClientCount(), Run: w.runClient})
		c.Probe = w.finalRead
	}
	c.Workload, c.Settle = nil, settle+w.times.Patience
	return c
}

// networkFaults are those of a cluster that cannot affect a lone process.
var networkFaults = []fault.Kind{fault.Isolate, fault.Cut, fault.OneWay, fault.SlowLink, fault.Reset, fault.Halves, fault.Scatter}

// workloadScenario is Scenario for a cluster that has a Workload.
func (c Cluster) workloadScenario() *scenarios.Scenario {
	s := c.withWorkload().Scenario()
	s.Settings.Settle = c.Settle // without the time that the workload adds
	s.Checkers = slices.Concat(s.Checkers, c.Workload.describe().Checkers())
	if len(c.Servers) == 0 && len(c.Clients) == 0 {
		s.Faults.Kinds = slices.DeleteFunc(s.Faults.Kinds, func(k fault.Kind) bool { return slices.Contains(networkFaults, k) })
		s.Faults.Points = slices.DeleteFunc(s.Faults.Points, func(on string) bool { return on == fault.OnNetWrite })
	}
	return s
}

// runClient is the program of a client.
func (w workloadRun) runClient(p *Process) {
	c := &remoteClient{caller: w.newCaller(p), open: w.workload.open, hosts: p.HostsOf(w.role), host: p.Instance() - 1}
	c.drive(func() { c.run.Serve(c) })
	c.disconnect()
}

// finalRead is one attempt of the probe. Each attempt uses the next server.
func (w workloadRun) finalRead(p *Process) error {
	if w.probe != nil {
		if err := w.probe(p); err != nil {
			return err
		}
	}
	hosts := p.HostsOf(w.role)
	attempt := withState(p, func(s *workloadState) int { s.attempts++; return s.attempts })
	first := attempt % len(hosts)
	err, _ := w.finish(p, slices.Concat(hosts[first:], hosts[:first])...)
	return err
}

// finish makes the final read at the first of the hosts, and compares them all.
func (w workloadRun) finish(p *Process, hosts ...string) (err, closeErr error) {
	c, err := w.workload.open(p, hosts[0])
	if err != nil {
		return fmt.Errorf("open: %w", err), nil
	}
	f := &finalReader{caller: w.newCaller(p), open: w.workload.open, host: hosts[0]}
	f.conn = &c
	defer func() { closeErr = f.conn.close() }()
	f.drive(func() { f.run.Finish(f, hosts, func(_ workload.Call, failure error) { err = failure }) })
	return err, nil
}

// engineState connects the probe with the process of a storage engine, which alone can make the final read.
type engineState struct {
	finishing bool  // the faults are over
	finished  bool  // the final read has succeeded
	err       error // of its latest attempt
}

func engineOf(p *Process) engineState {
	return withState(p, func(s *workloadState) engineState { return s.engine })
}

// runEngine uses the engine until the faults are over, and then opens it again for the final read.
func (w workloadRun) runEngine(p *Process) {
	p.Leads(uint64(p.Life())) // so that faults which aim at the leader hit it
	for ; p.Running() && !engineOf(p).finishing; time.Sleep(w.times.Pause) {
		if c, err := w.workload.open(p, p.Host()); err != nil {
			p.Printf("open: %v", err)
		} else if needsNewProcess(p, w.useEngine(p, c)) {
			return
		}
	}
	for ; p.Running() && !engineOf(p).finished; time.Sleep(w.times.Pause) {
		err, closeErr := w.finish(p, p.Host())
		updateState(p, func(s *workloadState) { s.engine.finished, s.engine.err = err == nil, err })
		if err != nil && needsNewProcess(p, closeErr) {
			return
		}
	}
	<-p.Context().Done()
}

// needsNewProcess reports whether the process of an engine must exit. An engine whose Close has failed may keep its file locks
// and goroutines, so opening it again beside them would test what no user does.
func needsNewProcess(p *Process, closeErr error) bool {
	if closeErr == nil || Shared[workload.Run](p).Rules.CloseErrorsIgnored {
		return false
	}
	p.Printf("close: %v; the engine will be opened in a new process", closeErr)
	return true
}

// useEngine closes the engine at the first error, since many refuse all writes after one.
func (w workloadRun) useEngine(p *Process, c connection) (closeErr error) {
	var callers sync.WaitGroup
	var failed atomic.Bool
	for range w.workload.describe().ClientCount() {
		by := engineClient{w.newCaller(p), &failed}
		by.conn = &c
		callers.Go(func() { by.drive(func() { by.run.Serve(by) }) })
	}
	callers.Wait()
	return c.close()
}

// awaitEngine is one attempt of the probe of a storage engine.
func (w workloadRun) awaitEngine(p *Process) error {
	updateState(p, func(s *workloadState) { s.engine.finishing = true })
	switch e := engineOf(p); {
	case !e.finished:
		return cmp.Or(e.err, errors.New("a call of the storage engine has not returned"))
	case w.probe != nil:
		return w.probe(p)
	}
	return nil
}
