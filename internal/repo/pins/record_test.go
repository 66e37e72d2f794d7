//go:build linux && (amd64 || arm64)

package pins

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var (
	record       = flag.String("record", "", "append pins for these `runs`, such as 'set.yaml:1..3 set.yaml+control:1 +lock:2 served.yaml+caller:4'")
	recordEngine = flag.Int("engine", engine.Latest, "the `engine` of the recorded plans")
)

// TestRecord has no runs without -record. A run that begins with RULE= pins only the first seed that needs the rule, in the
// last engine that has it, and makes that pin its guard.
func TestRecord(t *testing.T) {
	if *record == "" {
		return
	}
	dir := buildPrograms(t)
	for run := range strings.FieldsSeq(*record) {
		t.Run(run, func(t *testing.T) {
			if rule, run, guards := strings.Cut(run, "="); guards {
				recordGuard(t, dir, rule, run)
				return
			}
			p, first, last := parseRun(t, run)
			for seed := first; seed <= last; seed++ {
				p.draw(t, dir, seed, *recordEngine).save(t, dir)
			}
		})
	}
}

func recordGuard(t *testing.T, dir, rule, run string) {
	version := engine.Latest
	for !reflect.ValueOf(engine.For(version)).FieldByName(rule).Bool() {
		version--
	}
	p, first, last := parseRun(t, run)
	for seed := first; seed <= last; seed++ {
		if p = p.draw(t, dir, seed, version); p.needs(t, dir, rule) {
			appendLine(t, guardsFile, rule+" "+p.save(t, dir))
			return
		}
	}
	t.Errorf("no seed needs the rule; the last one gives %+v", p.result)
}

// rareFaults are those that the first run of a seed does not have. One of them can replace the drawn faults.
var rareFaults = map[string]string{
	"long":      `{"kind": "cut", "who": "client 1", "at": "4s", "for": "90s", "pattern": "long-cut"}`,
	"late":      `{"kind": "cut", "who": "client 1", "at": "40s", "for": "6s", "pattern": "late"}`,
	"data-loss": `{"kind": "redeploy", "who": "servers", "at": "4s", "for": "1s", "pattern": "data-loss"}`,
}

// parseRun reads [FILE][+GO][+control][@FAULT]:FIRST[..LAST].
func parseRun(t *testing.T, run string) (p pin, first, last uint64) {
	name, seeds, _ := strings.Cut(run, ":")
	name, p.fault, _ = strings.Cut(name, "@")
	name, p.Control = strings.CutSuffix(name, "+control")
	p.File, p.Go, _ = strings.Cut(name, "+")
	n, _ := fmt.Sscanf(seeds, "%d..%d", &first, &last)
	require.Positive(t, n, "%q names no seed", run)
	return p, first, max(first, last)
}

// draw returns the pin with the plan and the result of a seed.
func (p pin) draw(t *testing.T, dir string, seed uint64, version int) pin {
	plan := p.scenario(t, dir).Draw(seed)
	plan.Engine = version
	if p.fault != "" {
		plan.Faults = make([]fault.Clause, 1)
		require.NoError(t, json.Unmarshal([]byte(rareFaults[p.fault]), &plan.Faults[0]), p.fault)
		plan.Duration += plan.Faults[0].At + plan.Faults[0].For
	}
	if engine.For(version).NoRoots {
		plan.Root = nil
	}
	p.Plan = plan.Compact()
	p.result = resultOf(p.run(t, dir, p.plan(t)))
	return p
}

// save appends a deterministic pin to the file of its engine, and returns its place.
func (p pin) save(t *testing.T, dir string) string {
	require.Equal(t, p.result, p.replay(t, dir, p.plan(t)), "the run is not deterministic")
	line, err := json.Marshal(p)
	require.NoError(t, err)
	name := fmt.Sprintf("engine%d.jsonl", p.plan(t).Engine)
	return fmt.Sprintf("%s:%d", name, appendLine(t, filepath.Join(pinsDir, name), string(line)))
}

// appendLine returns the number of a line in a file, and appends it if it is new.
func appendLine(t *testing.T, file, line string) int {
	content, err := os.ReadFile(file)
	if !errors.Is(err, os.ErrNotExist) {
		require.NoError(t, err)
	}
	lines := slices.Collect(strings.Lines(string(content)))
	if i := slices.Index(lines, line+"\n"); i >= 0 {
		return i + 1
	}
	require.NoError(t, os.WriteFile(file, fmt.Appendln(content, line), 0o666))
	return len(lines) + 1
}
