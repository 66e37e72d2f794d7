package zootest

import (
	"cmp"
	"os"
	"runtime"
	"strconv"

	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/worker"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// controls are the settings that both an option and a flag can give. The flag wins.
type controls struct {
	noFaults        bool
	faultsOffByFlag bool // the test itself asks for faults
	keepGoing       bool
	workers         int
	verbose         bool
}

// NoFaults injects no faults, whatever the world and the other options ask for. Seeds still vary latencies and the order of
// goroutines. Saved plans keep their faults.
func NoFaults() Option { return func(h *hunt) { h.noFaults = true } }

// Thorough adds what production can do, at any time before the end: faults after minutes, host names and failing lookups,
// a minority that stays away, slow threads and half-open connections. Later releases may add more. Kills and pauses of clients are separate.
func Thorough() Option { return func(h *hunt) { private.Of(h.scenario).Thorough = true } }

// SlowThreads lets one thread of a program be late by tens of milliseconds while its others run, which shows races inside one
// process. Goroutines get that only under zoobreak test. See docs/threads.md.
func SlowThreads() Option {
	return func(h *hunt) {
		h.t.Helper()
		private.Of(h.scenario).Threads = true
		if h.scenario.HasInProcessGuests() && !guest.Exact && os.Getenv(worker.Env) == "" {
			warn(h.t, "SlowThreads delays no goroutine under plain go test: run this test with zoobreak test")
		}
	}
}

// KeepGoing runs all saved plans and seeds although some fail. Each distinct finding is shrunk, reported and saved.
func KeepGoing() Option { return func(h *hunt) { h.keepGoing = true } }

// Workers sets how many processes run seeds at once. The default is one for each processor.
func Workers(n int) Option {
	return func(h *hunt) {
		h.t.Helper()
		if n < 1 {
			h.t.Fatalf("zootest: Workers is %d; it must be at least 1", n)
		}
		h.workers = n
	}
}

// applyControls is called after all options, in the test and in its workers.
func (h *hunt) applyControls() {
	h.t.Helper()
	h.keepGoing = isOn(h.t, "keep-going", *keepGoingFlag, h.keepGoing)
	if isOn(h.t, "thorough", *thoroughFlag, false) {
		Thorough()(h)
	}
	h.verbose = isOn(h.t, "verbose", *verboseFlag, false)
	h.workers = cmp.Or(h.workers, runtime.NumCPU())
	if *workersFlag != "" {
		n, err := strconv.Atoi(*workersFlag)
		if err != nil || n < 1 {
			h.t.Fatalf("zootest: -zoobreak.workers is %q; it must be a number, at least 1", *workersFlag)
		}
		h.workers = n
	}
	byOption := h.noFaults
	h.noFaults = isOn(h.t, "no-faults", *noFaultsFlag, byOption)
	if h.noFaults {
		h.faultsOffByFlag = !byOption
		h.removeFaults()
	}
}

func (h *hunt) removeFaults() {
	h.t.Helper()
	if *wayFlag != "" {
		h.t.Fatal("zootest: -zoobreak.strategy searches for faults, and this hunt is to have none")
	}
	s, fix := h.scenario.WithoutFaults(), h.scenario.Fix
	s.Name = h.scenario.Name
	s.Fix = func(p *scenarios.Plan) { // a file's actions, and the scenario's own Fix, may still add some
		if fix != nil {
			fix(p)
		}
		p.Faults, p.Lasting = p.Faults[:0], nil
	}
	*h.scenario, h.kinds = *s, nil
}
