package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"
)

// tally is what a hunt has done and cost, its worker and the programs included.
type tally struct {
	runs, operations, passed, lost int
	cpu                            time.Duration
	exitCode                       int
}

func (t tally) print(store, form, ratio string) {
	fmt.Printf("| %s | %s | %d | %d | %d | %d | %.1f | %s |\n",
		store, form, t.runs, t.operations, t.passed, t.lost, t.cpu.Seconds(), ratio)
}

// hunt runs so many seeds of a scenario file, without shrinking.
func (b *bench) hunt(scenario []byte, seeds int) (t tally, err error) {
	file, out := filepath.Join(b.dir, "store.yaml"), filepath.Join(b.dir, "out")
	if err := os.WriteFile(file, scenario, 0o644); err != nil {
		return t, err
	}
	defer os.RemoveAll(out)
	span := fmt.Sprintf("%d..%d", b.first, b.first+seeds-1)
	c := exec.Command(b.binary, "hunt", file, "--json", "--seeds", span, "--keep-going", "--workers", "1", "--shrink", "0", "--out", out)
	c.Stderr = os.Stderr
	lines, err := c.Output()
	const undecided = 2
	t.exitCode = c.ProcessState.ExitCode()
	if t.exitCode < 0 || t.exitCode > undecided {
		return t, err
	}
	t.cpu = c.ProcessState.UserTime() + c.ProcessState.SystemTime()
	for line := range bytes.Lines(lines) {
		if err := t.add(line); err != nil {
			return t, err
		}
	}
	return t, nil
}

type finding struct{ Rule string }

type check struct{ Findings []finding }

func (t *tally) add(line []byte) error {
	var run struct {
		Type, Verdict string
		Ops           int
		Checks        []check
	}
	err := json.Unmarshal(line, &run)
	if run.Type != "run" { // other lines have fields of the same names and other types
		return nil
	}
	t.runs++
	t.operations += run.Ops
	if run.Verdict == "pass" {
		t.passed++
	}
	if slices.ContainsFunc(run.Checks, func(c check) bool { return slices.Contains(c.Findings, finding{"SET-lost"}) }) {
		t.lost++
	}
	return err
}
