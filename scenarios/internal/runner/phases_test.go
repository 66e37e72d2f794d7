package runner

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/invariant"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// fakeService has no machines. It notes when the run calls it.
type fakeService struct {
	world *sim.World
	calls []string
	// event, if set, happens at eventAt.
	event      func(*kernel.Kernel)
	eventAt    time.Duration
	settledErr error
	log        *history.Log
}

func (f *fakeService) note(call string) {
	f.calls = append(f.calls, fmt.Sprint(call, " at ", f.world.Kernel.Now().Sub(0)))
}

func (f *fakeService) Fire(int32, uint64)       { f.event(f.world.Kernel) }
func (f *fakeService) Healed()                  { f.note("healed") }
func (*fakeService) ExtraSettle() time.Duration { return time.Second }
func (*fakeService) Attach(int, *trap.Config)   {}

func (f *fakeService) Settled() error {
	f.note("settled")
	return f.settledErr
}

func (f *fakeService) Audit() error {
	f.note("audited")
	return nil
}

// run has 10 s of faults and 5 s to settle. Each program is a client.
func (f *fakeService) run(o Options, programs ...func(*guest.Process)) {
	s := &resolved.Scenario{Settle: 5 * time.Second, Session: time.Second, RoleHosts: func() map[string][]string { return nil }}
	for _, program := range programs {
		s.Kinds = resolved.Kinds{resolved.InProcess}
		s.Clients = append(s.Clients, resolved.Process{Role: resolved.Role{Kind: resolved.InProcess, Run: program}})
	}
	o.NewService = func(a Access) Service {
		f.world = a.World
		if k := a.World.Kernel; f.event != nil {
			k.At(clock.Instant(f.eventAt), k.Register("event", f), 0, 0)
		}
		return Service{Hooks: f, Judge: func(log *history.Log, _ *outcome.Outcome) {
			f.note("judged")
			f.log = log
		}}
	}
	date := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	Run(s, &resolved.Plan{Sim: sim.Config{Link: sim.LocalLink}, Clients: len(programs), Duration: 10 * time.Second, Date: date}, o)
}

func TestPhasesRunInOrderUntilAnErrorOrAStop(t *testing.T) {
	stop, violate := (*kernel.Kernel).Stop, func(*kernel.Kernel) { invariant.That(false, "logs agree") }
	whole := []string{"healed at 10s", "settled at 16s", "audited at 16s", "judged at 16s"}
	for _, c := range []struct {
		name    string
		service fakeService
		options Options
		calls   []string
		stopped bool
		abort   string
	}{
		{name: "a whole run", calls: whole},
		{
			name: "a stop during the start", service: fakeService{event: stop, eventAt: time.Millisecond},
			calls: []string{"judged at 1ms"}, stopped: true,
		},
		{
			name: "a stop while settling", service: fakeService{event: stop, eventAt: 12 * time.Second},
			calls: []string{"healed at 10s", "judged at 12s"}, stopped: true,
		},
		{
			name: "an assertion during the faults", service: fakeService{event: violate, eventAt: 3 * time.Second},
			calls: []string{"judged at 3s"}, abort: "logs agree",
		},
		{
			name: "the error of a step", service: fakeService{settledErr: errors.New("a server is missing")},
			calls: []string{"healed at 10s", "settled at 16s", "judged at 16s"}, abort: "a server is missing",
		},
		{name: "a control run", options: Options{EraseData: true}, calls: []string{"judged at 10s"}, stopped: true},
		{name: "another digest", options: Options{Repeat: func() string { return "other" }}, calls: whole, abort: "the same events"},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.service.run(c.options)
			end := c.service.log.End
			assert.Equal(t, c.calls, c.service.calls)
			assert.Equal(t, c.stopped, end.Stopped)
			if c.abort == "" {
				assert.Nil(t, end.Abort)
			} else if assert.NotNil(t, end.Abort) {
				assert.Contains(t, end.Abort.Message, c.abort)
			}
		})
	}
}

func TestAPanicOfTheSimulatorIsNoFinding(t *testing.T) {
	f := fakeService{event: func(*kernel.Kernel) { panic("a bug") }, eventAt: time.Second}
	assert.Panics(t, func() { f.run(Options{}) })
	assert.Empty(t, f.calls)
}

func TestOnlyAClientThatDeclaresOutlivesTheFaults(t *testing.T) {
	var stoppedAt [2]time.Duration
	silent := func(p *guest.Process) {
		<-p.Context().Done()
		stoppedAt[p.Index()-1] = p.Elapsed()
	}
	var f fakeService
	f.run(Options{}, silent, func(p *guest.Process) {
		p.ViewMissing("/config")
		silent(p)
	})
	assert.Equal(t, 10*time.Second, stoppedAt[0].Round(time.Second))
	assert.Equal(t, 13*time.Second, stoppedAt[1].Round(time.Second), "a session and 2 s later")
	assert.Equal(t, []string{"healed at 10s", "audited at 18s", "judged at 18s"}, f.calls)
}

func TestNoStepFollowsOneThatStopsTheKernel(t *testing.T) {
	w := emptyWorld(resolved.Scenario{}, &resolved.Plan{Sim: sim.Config{Link: sim.LocalLink}})
	never := instant(func() { t.Error("the step ran") })
	require.NoError(t, w.run([]phase{
		{"skipped", false, []step{never}},
		{"stopping", always, []step{instant(w.sim.Kernel.Stop), never}},
	}))
	assert.ErrorIs(t, w.passWhile(deployment.Forever, func() bool { return true }), deployment.ErrStopped)
}
