package zootest

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/internal/host/goclient"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
)

// This file gives the clients of a hunt their command, if they are processes. client.go is such a process.

// processesSetting is the name of that setting, and processesOption how a test gives it.
const processesSetting, processesOption = "processes", `zootest.Setting("processes", "true")`

// initialEnvironment is kept, because each client repeats what the test changes before its hunt.
var initialEnvironment = os.Environ()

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
	private.Of(s).GoFailures = failuresOfClients
}

// forwardedToClients leaves out the settings, so that a replay starts the same command as its hunt.
func forwardedToClients() []string {
	return slices.DeleteFunc(forwarded(), func(arg string) bool { return strings.HasPrefix(arg, "-zoobreak.") })
}

func clientEnvironment() (env []string) {
	for _, entry := range initialEnvironment {
		name, _, hasValue := strings.Cut(entry, "=")
		isValid := hasValue && name != "" && !strings.ContainsAny(name, " \t\r\n\f")
		if isValid && !slices.Contains(simulatedVariables, name) {
			env = append(env, entry)
		}
	}
	if buildSetting("-race") == "true" {
		const log = "/tmp/zoobreak-race" // each host has its own /tmp
		env = append(env, "GORACE=halt_on_error=0 log_path="+log, raceLogEnv+"="+log)
	}
	return append(env, goclient.Env+"=1")
}
