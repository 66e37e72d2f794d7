//go:build linux && (amd64 || arm64)

package pins

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/spec"
	"github.com/zoobreak/zoobreak/sim/host/abi"
)

const pinned = "../compat/testdata/pinned"

// pinsDir has the pins of this architecture. Those of amd64 lie beside the programs.
var pinsDir = strings.TrimSuffix(pinned+"-"+abi.InPlans, "-")

// pin is a line of a file in that directory: a plan, the digest and the signatures that a released build gave its run, and
// today's verdict and warnings. A signature is removed only if its finding was false.
type pin struct {
	File    string `json:"file,omitempty"`    // the scenario
	Go      string `json:"go,omitempty"`      // a key of goClients if there is a file, and otherwise of goScenarios
	Control bool   `json:"control,omitempty"` // the run ends by erasing the servers
	result
	Plan json.RawMessage `json:"plan"`

	place string // such as engine8.jsonl:3
	fault string // while recording: a key of rareFaults
}

// result is what a run must keep. The oldest pins have no verdict, and their warnings are unknown.
type result struct {
	Digest     string                `json:"digest"`
	Verdict    string                `json:"verdict,omitempty"`
	Signatures []string              `json:"signatures"`
	Warnings   []history.WarningKind `json:"warnings,omitempty"`
}

func resultOf(out *outcome.Outcome) result {
	r := result{Digest: out.Digest, Verdict: fmt.Sprint(out.Verdict), Signatures: []string{}}
	for _, f := range out.Findings() {
		r.Signatures = append(r.Signatures, f.Signature)
	}
	for _, w := range out.Warnings {
		r.Warnings = append(r.Warnings, w.Kind)
	}
	slices.Sort(r.Signatures)
	slices.Sort(r.Warnings)
	return r
}

// Another digest means that a change to what runs do lacks its rule in history/engine. After a change to a checker, look at
// each run whose result differs, and update its pin if the new result is right.
func TestPinsKeepTheirResults(t *testing.T) {
	dir := buildPrograms(t)
	for _, p := range readPins(t) {
		t.Run(p.place+":"+p.File+p.Go, func(t *testing.T) {
			assert.Equal(t, p.result, p.replay(t, dir, p.plan(t)))
		})
	}
}

func readPins(t *testing.T) (all []pin) {
	files, err := filepath.Glob(filepath.Join(pinsDir, "*.jsonl"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		for i, line := range bytes.Split(bytes.TrimSpace(content), []byte("\n")) {
			p := pin{place: fmt.Sprintf("%s:%d", filepath.Base(file), i+1)}
			require.NoError(t, json.Unmarshal(line, &p), p.place)
			slices.Sort(p.Signatures)
			all = append(all, p)
		}
	}
	return all
}

// buildPrograms returns a copy of the pins' directory, with its programs and its container image.
func buildPrograms(t *testing.T) string {
	if exec.Command("sh", "-c", `echo '#include <asm/unistd.h>' | cc -E -`).Run() != nil {
		t.Skip("this needs cc and the kernel's headers")
	}
	dir := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", filepath.Join(dir, "cache"))
	t.Setenv("PINNED_PASSWORD", "correct-horse-battery")
	require.NoError(t, os.CopyFS(dir, os.DirFS(pinned)))
	build := exec.Command("sh", "build.sh")
	build.Dir = dir
	output, err := build.CombinedOutput()
	require.NoError(t, err, "%s", output)
	return dir
}

func (p pin) plan(t *testing.T) *scenarios.Plan {
	plan, err := scenarios.ParsePlan(p.Plan)
	require.NoError(t, err)
	return plan
}

func (p pin) scenario(t *testing.T, dir string) *scenarios.Scenario {
	if p.File == "" {
		require.Contains(t, goScenarios, p.Go)
		return goScenarios[p.Go]()
	}
	s, err := spec.ReadWithClients(filepath.Join(dir, p.File), goClients[p.Go]...)
	require.NoError(t, err)
	return s
}

func (p pin) run(t *testing.T, dir string, plan *scenarios.Plan) *outcome.Outcome {
	s := p.scenario(t, dir)
	require.NoError(t, s.Admit(plan))
	out, _ := scenarios.Run(s, plan, scenarios.Options{EraseData: p.Control, CrossCheck: 1})
	return out
}

// replay returns as much of a run's result as the pin records.
func (p pin) replay(t *testing.T, dir string, plan *scenarios.Plan) result {
	out := p.run(t, dir, plan)
	r := resultOf(out)
	for _, stored := range p.Signatures { // today's may be finer, have other words, or mask a password
		if f, found := out.Find(stored); found && slices.Contains(r.Signatures, f.Signature) {
			r.Signatures[slices.Index(r.Signatures, f.Signature)] = stored
		}
	}
	slices.Sort(r.Signatures)
	if p.Verdict == "" {
		r.Verdict, r.Warnings = "", nil
	}
	return r
}
