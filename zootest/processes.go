package zootest

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/callsites/golang"
	"github.com/zoobreak/zoobreak/sim/host/goclient"
	"github.com/zoobreak/zoobreak/sim/host/gotest"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// This file gives the clients of a hunt their command, if they are processes. client.go is such a process.

// processesSetting is the name of that setting, and processesOption how a test gives it.
const processesSetting, processesOption = "processes", `zootest.Setting("processes", "true")`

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
	executable, _ := os.Executable() // the scenario is not admitted without one
	finishes := false
	c := &scenarios.Command{
		Args: slices.Concat([]string{executable}, onlyTest(s.Name), forwardedToClients()),
		Env:  clientEnvironment(), Dir: packageDir, Finish: &finishes,
	}
	s.Guest, s.Roles = nil, []Role{{Name: "client", Count: s.Clients, Command: c}}
	s.GoFailures = failuresOfClients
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
	executable, _ := os.Executable() // the scenario is not admitted without one
	if _, err := golang.Open(executable); err != nil {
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
