package library_test

import (
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// The scenarios that cover the API pass, and their saved histories get the same results as the runs.
func TestAPIScenariosPass(t *testing.T) {
	slowtest.Mark(t)
	for _, s := range append(library.General(), catalogue.API()...) {
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			for seed := range uint64(slowtest.Size(slowtest.Sample(1, 3), 12) * max(len(s.Workloads), 2)) {
				p := s.Draw(seed)
				require.NoError(t, s.Admit(p), "seed %d", seed)
				ran, _ := scenarios.Run(s, p, scenarios.Options{History: true, CrossCheck: 1})
				require.Empty(t, ran.Findings(), "seed %d", seed)
				if seed%8 == 0 {
					require.Equal(t, ran.Checks, scenarios.Recheck(s, p, savedWithoutResults(t, ran)).Checks, "seed %d", seed)
				}
			}
		})
	}
}

// notOperations are the exported functions that no workload needs to call, by file and name.
var notOperations = map[string]string{
	"client/native/client.go Abandon":  "for client/dial; a simulated client that dies runs no code",
	"client/native/session.go ID":      "for owners of a bare Session; programs use client.Session",
	"client/native/session.go Timeout": "for owners of a bare Session; programs use client.Session",
	"client/native/session.go Error":   "Client turns a Loss into a client.Error",
	"client/native/session.go Is":      "Client turns a Loss into a client.Error",
}

// Every exported function of the recipes and of the built-in client is executed by the runs of TestAPIScenariosPass.
func TestEveryOperationIsInAWorkload(t *testing.T) {
	slowtest.LongOnly(t, "it compiles zoobreak with coverage counters")
	const module = "github.com/zoobreak/zoobreak/"
	profile := filepath.Join(t.TempDir(), "profile")
	out, err := exec.Command("go", "test", "-run", "^TestAPIScenariosPass$/^api-", "-coverprofile", profile, "-coverpkg", module+"recipes,"+module+"client/native").CombinedOutput()
	require.NoError(t, err, "%s", out)
	out, err = exec.Command("go", "tool", "cover", "-func", profile).CombinedOutput()
	require.NoError(t, err, "%s", out)

	var called int
	var missed []string
	for line := range strings.Lines(string(out)) { // file:line: name share
		fields := strings.Fields(line)
		file, _, _ := strings.Cut(strings.TrimPrefix(fields[0], module), ":")
		switch name := file + " " + fields[1]; {
		case !token.IsExported(fields[1]):
		case fields[2] != "0.0%":
			called++
		case notOperations[name] == "":
			missed = append(missed, name)
		}
	}
	require.Empty(t, missed, "no run calls these: add them to a workload in workloads/api.go or workloads/drill")
	require.Greater(t, called, 150)
}

// A folded scenario names one that is hunted in its place.
func TestFoldedScenariosAreReplaced(t *testing.T) {
	passing := map[string]bool{}
	for _, s := range library.Passing() {
		passing[s.Name] = true
	}
	for _, s := range library.All() {
		if s.FoldedInto != "" {
			require.False(t, passing[s.Name], s.Name)
			require.True(t, passing[s.FoldedInto], s.Name)
		}
	}
}

func TestPlansMustNameAWorkloadOfTheirScenario(t *testing.T) {
	s := library.Find("api-shared-locks")
	p := s.Draw(1)
	p.Party = 9
	require.ErrorContains(t, s.Admit(p), "party is 9")
	p.Workload = "other"
	require.ErrorContains(t, s.Admit(p), `workload is "other"; those of scenario api-shared-locks are: `)
}

// Correct servers cannot keep their timeouts on a disk that takes a second for each append.
func TestSlowAppendsAreNoFailureOfProgress(t *testing.T) {
	s := library.Find("servers")
	p := s.Draw(1)
	p.Knobs.Append = clock.Span(2 * time.Second)
	out, _ := scenarios.Run(s, p, scenarios.Options{})
	require.Empty(t, out.Findings())
	require.NotEqual(t, outcome.Pass, out.Verdict)
}

// Each plan under testdata/correct once drew a finding from a checker although the servers and clients were right.
func TestCorrectRunsHaveNoFindings(t *testing.T) {
	files, err := filepath.Glob("testdata/correct/*.json")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		b, err := os.ReadFile(file)
		require.NoError(t, err)
		p, err := scenarios.ParsePlan(b)
		require.NoError(t, err)
		out, _ := scenarios.Run(library.Find(p.Scenario), p, scenarios.Options{CrossCheck: 1})
		require.Empty(t, out.Findings(), file)
	}
}
