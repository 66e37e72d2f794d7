package zootest

import (
	"os"
	"os/signal"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"unsafe"

	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/exact/layer"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/gotest"
	"github.com/zoobreak/zoobreak/zootest/internal/memwatch"
	"github.com/zoobreak/zoobreak/zootest/internal/offline"
)

// hasServed keeps a second call of Hunt from serving in a worker whose test has been resumed.
var hasServed bool

// serve is this test as a worker. It returns only if the code after Hunt is to run here too.
func (h *goTest) serve(b blueprint) {
	if hasServed {
		h.t.SkipNow()
	}
	hasServed = true
	h.enterWorker()
	if assigned.Break != "" {
		h.serveBreakpoint()
	}
	memory := h.watchMemory()
	a := watch(h.t)
	watched := func(s *scenarios.Scenario) *scenarios.Scenario {
		s.GuestChecks.Failed, s.AtEnd = a.poll, append(slices.Clip(s.AtEnd), a.warnOfPrograms)
		return s
	}
	s := watched(h.scenario)
	if memory != nil {
		s.GoMemory = memory
	}
	takeDropped()
	find := func(key string) (*scenarios.Scenario, error) {
		if !strings.HasSuffix(key, trial.SecondForm) {
			return s, nil
		}
		second, err := b.secondForm(h.t)
		if err != nil {
			return nil, err
		}
		a.takeLog() // what building it has logged belongs to no run
		return watched(second), nil
	}
	writeInputs := recordInputs()
	if err := worker.ServeMonitored(worker.InFile(), worker.OutFile(), find, a.monitor); err != nil {
		h.t.Log(err)
		os.Exit(1)
	}
	writeInputs()
	if !resumeTest(h.mayHaveChanged(memory)) {
		os.Exit(0)
	}
}

// enterWorker ends the set-up.
func (h *goTest) enterWorker() {
	signal.Ignore(os.Interrupt) // who has started it winds down, and ends it then
	if err := enterHuntDir(); err != nil {
		h.t.Fatal("zootest: ", err)
	}
	if !guest.Exact && h.scenario.HasInProcessGuests() {
		offline.Enter()
	}
	if h.t.Failed() { // the pool reports the output of a worker that ends so
		h.t.FailNow()
	}
	h.watchRecords()
	h.shareAcceptances()
	provideArtifactDir(h.t)
	layer.Pause()
}

// mayHaveChanged is true of memory that could not be watched, so that no check after Hunt passes blindly.
func (h *goTest) mayHaveChanged(memory *memwatch.Watch) bool {
	if memory == nil {
		return h.scenario.HasInProcessGuests()
	}
	return memory.Changes().IsChanged()
}

// provideArtifactDir keeps the first run from making the directory, which would end with that run.
func provideArtifactDir(t *testing.T) {
	lineage, _ := gotest.Lineage(t) // refuseLostInputs has warned of the error
	switch {
	case assigned.Artifacts != "":
		layer.Keep(assigned.Artifacts)
		lineage[0].SetArtifactDir(assigned.Artifacts)
	case layer.IsActive(): // each guest has its own, under a name that is the same in all workers
		lineage[0].SetArtifactDir(os.TempDir())
	}
}

// watchMemory returns nil if that is not possible. The runs then tell of no change.
func (h *goTest) watchMemory() *memwatch.Watch {
	if !h.scenario.HasInProcessGuests() {
		return nil
	}
	r := memwatch.Roots{Programs: h.closures(), Package: thisPackage()}
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Path != ownModule { // whose variables are those of the simulator
		r.Module = info.Main.Path
	}
	r.TestFiles, _ = filepath.Glob(filepath.Join(sourceDir(), "*_test.go"))
	lineage, _ := gotest.Lineage(h.t)
	for _, test := range lineage {
		self, ctx := test.Memory()
		r.Tests, r.Unwatched = append(r.Tests, self), append(r.Unwatched, ctx)
	}
	w, _ := memwatch.Start(r)
	return w
}

const ownModule = "github.com/zoobreak/zoobreak"

// closures returns those of the user's programs.
func (h *goTest) closures() (all []unsafe.Pointer) {
	if h.program != nil {
		return append(all, memwatch.Closure(h.program))
	}
	roles := h.scenario.Roles
	if service := h.scenario.Service; service != nil {
		roles, all = slices.Concat(roles, service.Roles), append(all, memwatch.Closure(service.GuestProbe))
	}
	for _, r := range roles {
		all = append(all, memwatch.Closure(r.Run), memwatch.Closure(r.RunOps))
	}
	return append(all, memwatch.Closure(h.scenario.Guest))
}
