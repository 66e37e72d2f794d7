package main

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/realrun"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// withoutSimulator returns the result of a test on a platform that has none, or nil. No pipeline may be green without having run.
// Available is asked only on arm64, where tests were skipped before the port, and many kernels have other pages than it needs.
func withoutSimulator(f framework, platform string, available func() error) *testResult {
	if platform == "linux/amd64" || isReal() {
		return nil
	}
	why := errors.New("the simulator needs Linux on amd64 or arm64, and this is " + platform)
	if platform == "linux/arm64" {
		why = available()
	}
	if why == nil || errors.Is(why, trap.ErrReadOnlyCode) { // the user can change that, so the test fails with the remedy
		return nil
	}
	r, option := &testResult{}, frameworkTerms[f].real
	r.conclude(testSkipped, "%v; %s replays saved plans on ordinary processes", why, option)
	if os.Getenv("CI") != "" {
		r.conclude(testBroken, "%s; the test is not skipped, because CI is set", r.Headline)
	} else if !strings.HasPrefix(platform, "linux/") {
		r.conclude(testSkipped, "%s. %s", r.Headline, self.InContainer(buildLine(f)))
	}
	return r
}

// buildLine returns the line of shell that runs the project's tests in the dev container.
func buildLine(f framework) string {
	switch {
	case f == "junit":
		return "mvn test"
	case f != "pytest":
		return cmdline.Program("zoobreak").With(os.Args[1:]...).String()
	case exists("requirements.txt"):
		return "pip install -r requirements.txt && pytest"
	case exists("pyproject.toml") || exists("setup.py"):
		return "pip install . && pytest"
	}
	return "pytest"
}

const thisPlatform = runtime.GOOS + "/" + runtime.GOARCH

// runReal replays the plans until one reproduces. Without any it makes a run without faults.
func (t *frameworkTest) runReal() error {
	plans, err := t.sequence.SavedPlans()
	if err != nil {
		return err
	}
	if err := scenarios.AdmitRealTime(t.scenario.Scenario); err != nil { // a build gives the option to all tests
		t.result.conclude(testSkipped, "only clients of ZooKeeper run in real time, and this test does not: %v", err)
		return nil
	}
	if len(plans) == 0 {
		plans = []string{""}
	}
	sayNow(t.c, notIsolated)
	var last realLine
	for _, file := range plans {
		x, err := t.realReplayOf(file)
		if err != nil {
			return err
		}
		x.Accepted = t.sequence.Ignored()
		if last, err = runReal(t.c, x); err != nil {
			return err
		}
		if last.Reproduced > 0 {
			t.report(last.found, file, filepath.Join(t.out, "real"))
			t.result.printf("%s\n", last.Text)
			return nil
		}
	}
	t.result.conclude(testSkipped, "%s", last.Text)
	return nil
}

func (t *frameworkTest) realReplayOf(file string) (*realrun.Replay, error) {
	if file == "" {
		t.progress.set("a run without faults, in real time")
		return t.test.real.replayOf(t.scenario.Scenario, nil)
	}
	t.progress.set("%s, in real time", filepath.Base(outOfPlan("", file)))
	t.result.Plans++
	r, err := hunt.ReproOf(file)
	if err != nil {
		return nil, usage("the plan %s is unreadable: %v", t.test.shownPath(file), err)
	}
	s, err := t.runner.scenarioFor(r.Plan.Clients)
	if err != nil {
		return nil, err
	}
	if !scenarios.Owns(s, r.Plan.Scenario) {
		return nil, usage("%s is a plan of the scenario %s, and the test runs %s", t.test.shownPath(file), r.Plan.Scenario, s.Name)
	}
	return t.test.real.replayOf(s, r)
}
