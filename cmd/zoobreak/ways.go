package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/usertest"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/exact/overlay"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// restoringWay is the index of the way that uses snapshots.
const restoringWay = 1

// way is one of the ways in which doctor runs a seed. All must give the same digest.
type way struct {
	name string
	pool *worker.Pool
	// restores says that runs of real processes begin from snapshots where they can. In the other ways they never do.
	restores bool
}

func (w way) run(s *scenarios.Scenario, q trial.Trial) (*outcome.Outcome, error) {
	run, fresh := w.pool.Run, q.Plan != nil // the result of a plan is defined as its result in a new process
	if s.Tier() == "process" {
		fresh = !w.restores
	}
	if fresh {
		run = w.pool.RunFresh
	}
	out, err := run(q)
	if err == nil {
		err = w.pool.CheckSetup(q, out)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", w.name, err)
	}
	return out, nil
}

// lost is an error if the run has no digest to compare: the worker ended without one.
func (w way) lost(s *scenarios.Scenario, out *outcome.Outcome) error {
	if out.Digest != "" || !s.Exact() { // guests may take their process down: that is a finding about them
		return nil
	}
	why := out.Reason
	if found := out.Findings(); len(found) > 0 {
		why = found[0].Message
	}
	return fmt.Errorf("%s, seed %v, %s: %s", s.Name, out.Seed, w.name, why)
}

// examiner runs everything in several ways, at the same time.
type examiner struct {
	c    *cobra.Command
	ways []way
	dir  string          // of what it has built
	plan *scenarios.Plan // nil: it runs seeds
	test *usertest.Test  // whose binary is the worker; nil: this program is
}

// add adds the ways that are asked for.
func (d *examiner) add(f doctorFlags) error {
	if d.test != nil && (f.race || len(f.against) > 0) {
		return usage("--race and --against compare builds of zoobreak, not of the test %s; run zoobreak test -race", d.test.Name)
	}
	program, err := d.program()
	if err != nil {
		return err
	}
	d.addWay("on one processor", program, "GOMAXPROCS=1")
	d.addWay("on two", program, "GOMAXPROCS=2")
	if f.race {
		race, err := d.buildRace()
		if err != nil {
			return err
		}
		d.addWay("with the race detector", []string{race}, "GOMAXPROCS=2", "GORACE=halt_on_error=1 atexit_sleep_ms=0")
	}
	for _, command := range f.against {
		args := strings.Fields(command)
		if len(args) == 0 {
			return usage("--against is empty; it must be a command")
		}
		if args[0], err = exec.LookPath(args[0]); err != nil {
			return usage("--against %q: %v", command, err)
		}
		d.addWay("by "+command, args, "GOMAXPROCS=2")
	}
	return nil
}

// program returns the command line of a worker.
func (d *examiner) program() ([]string, error) {
	if d.test != nil {
		return testWorker(d.test)
	}
	self, err := os.Executable()
	if err != nil {
		return nil, internal(err)
	}
	return []string{self}, nil
}

func (d *examiner) addWay(name string, args []string, env ...string) {
	pool := worker.NewPool(1, func() *exec.Cmd {
		c := exec.Command(args[0], args[1:]...)
		if c.Env = env; d.test != nil {
			c.Dir = d.test.Dir
		}
		return c
	})
	pool.NoAudits = true // an audit would hide the differences that doctor looks for
	d.ways = append(d.ways, way{name: name, pool: pool, restores: len(d.ways) == restoringWay})
}

// buildRace builds this program again, from the source in whose module doctor was called.
func (d *examiner) buildRace() (file string, err error) {
	if d.dir, err = os.MkdirTemp("", "zoobreak-doctor"); err != nil {
		return "", internal(err)
	}
	file = filepath.Join(d.dir, "zoobreak-race")
	build := exec.Command("go", "build", "-race", "-o", file, mainPackage)
	if guest.Exact { // so must be what it is compared with
		t, err := overlay.Prepare("")
		if err != nil {
			return "", internal(err)
		}
		build = t.Command("", build.Args[1:]...)
	}
	out, err := lifeline.CombinedOutput(build)
	if err != nil {
		return "", usageWithOutput(out, "--race rebuilds zoobreak, which needs its source, the go command and a C compiler: %v", err)
	}
	return file, nil
}

func (d *examiner) close() {
	for _, w := range d.ways {
		w.pool.Close()
	}
	if d.dir != "" {
		os.RemoveAll(d.dir)
	}
}

func (d *examiner) names() (names []string) {
	for _, w := range d.ways {
		names = append(names, w.name)
	}
	return names
}

// all runs a request in all ways at once.
func (d *examiner) all(s *scenarios.Scenario, q trial.Trial) ([]*outcome.Outcome, error) {
	outs, errs := make([]*outcome.Outcome, len(d.ways)), make(chan error)
	for i, w := range d.ways {
		go func() {
			var err error
			if outs[i], err = w.run(s, q); err == nil {
				err = w.lost(s, outs[i])
			}
			errs <- err
		}()
	}
	var first error
	for range d.ways {
		if err := <-errs; first == nil {
			first = err
		}
	}
	return outs, first
}

// enumerate joins parts of a sentence.
func enumerate(parts []string) string {
	last := len(parts) - 1
	return strings.Join(parts[:last], ", ") + " and " + parts[last]
}
