package zootest

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/callsites/golang"
	"github.com/zoobreak/zoobreak/sim/host/goclient"
	"github.com/zoobreak/zoobreak/sim/host/gotest"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// This file gives the clients of a hunt their command, if they are processes. client.go is such a process.

// processesSetting is the name of that setting.
const processesSetting = "processes"

// processesEntry gives it a value that overrides all others.
func processesEntry(on bool) settings.Entry {
	return settings.Entry{Name: processesSetting, Value: fmt.Sprint(on), Source: settings.Option, Spelling: "-zoobreak." + processesSetting}
}

// takeBackProcesses reports whether the test must start again in one process, because the setting was meant for many tests, and
// a client of this one has needed the memory of others.
func (h *goTest) takeBackProcesses(r *regression.Result, err error) bool {
	origin := h.settings.Origin(processesSetting)
	decides := func(p regression.Plan) bool { return p.Decides }
	if !h.settings.Processes || h.scenario.IsSecondForm || !origin.Source.IsShared() || slices.ContainsFunc(r.Plans, decides) {
		return false
	}
	for _, p := range r.Plans {
		err = errors.Join(err, p.Err)
	}
	var refusal *history.SetupError
	h.isRefused = errors.As(err, &refusal) && refusal.Kind == goclient.CannotCross
	if h.isRefused {
		h.warn(reports.Warning{Warning: origin.Ignored(refusal.What() + "; this test stays in one process")})
	}
	return h.isRefused
}

// failedAboveEnv tells clients that a test above theirs has failed outside the simulation too, so that no run is to blame.
const failedAboveEnv = "ZOOTEST_FAILED_ABOVE"

// simulatedVariables are those that the simulated host has values of its own for, or that only tell one shell from another.
var simulatedVariables = []string{"HOME", "PATH", "TMPDIR", "TZ", "PWD", "OLDPWD", "SHLVL", "_", "GOCOVERDIR"}

func (w World) blueprintOfProcesses(t *testing.T, program func(p *Process), options []Option) (blueprint, error) {
	t.Helper()
	if err := trap.Available(); err != nil {
		return blueprint{}, fmt.Errorf("the setting processes: %w", err)
	}
	return w.blueprint(t, program, options, true)
}

// runAsProcesses makes each client of a World's scenario start this test binary.
func runAsProcesses(s *scenarios.Scenario) {
	finishes := false
	c := &scenarios.Command{
		Args: slices.Concat([]string{clientBinary()}, onlyTest(s.Name), forwardedToClients()),
		Env:  clientEnvironment(), Dir: packageDir, Finish: &finishes,
	}
	s.Guest, s.Roles = nil, []Role{{Name: "client", Count: s.Clients, Command: c}}
	s.GoFailures = failuresOfClients
}

// clientBinary is the one that go test has built, also in a worker that is its copy: real processes need no patched runtime.
func clientBinary() string {
	executable, _ := os.Executable() // the scenario is not admitted without one
	return cmp.Or(assigned.Client, executable)
}

func passOnFailureAbove(t *testing.T, s *scenarios.Scenario) {
	lineage, _ := gotest.Lineage(t) // refuseLostInputs warns of the error
	if c := s.Roles[0].Command; slices.ContainsFunc(lineage, (*gotest.Test).Failed) {
		c.Env = append(c.Env, failedAboveEnv+"=1")
	}
}

// warnIfUnreadable says what clients that are processes lack if the simulator cannot read their goroutines.
func (h *goTest) warnIfUnreadable() {
	if !h.scenario.HasGoProcesses() {
		return
	}
	if _, err := golang.Open(clientBinary()); err != nil {
		const lost = "known defects of libraries have no names, and a restarted client has new temporary directories"
		h.warn(regression.Warning(warnings.MachineLimit, processesSetting, "the test binary cannot be read, because %v: %s", err, lost))
	}
}

// forwardedToClients leaves out the settings, so that a replay starts the same command as its hunt.
func forwardedToClients() []string {
	return slices.DeleteFunc(forwarded(), func(arg string) bool { return strings.HasPrefix(arg, "-zoobreak.") })
}

func clientEnvironment() (env []string) {
	for _, entry := range initialEnvironment {
		name, _, hasValue := strings.Cut(entry, "=")
		isValid := hasValue && name != "" && !strings.ContainsAny(name, " \t\r\n\f")
		if isValid && !slices.Contains(simulatedVariables, carriedName(name)) {
			env = append(env, entry)
		}
	}
	if buildSetting("-race") == "true" {
		const log = "/tmp/zoobreak-race" // each host has its own /tmp
		env = append(env, "GORACE=halt_on_error=0 log_path="+log, raceLogEnv+"="+log)
	}
	return append(env, goclient.Env+"=1")
}
