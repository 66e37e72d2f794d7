package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// build is a binary of zoobreak.
type build string

// line has the fields of zoobreak's JSON lines that are measured.
type line struct {
	Type       string  `json:"type"`
	Runs       int     `json:"runs"`
	VirtualNS  int64   `json:"virtual_ns"`
	WallNS     int64   `json:"wall_ns"`
	Rule       string  `json:"rule"`
	Dir        string  `json:"dir"`
	Mismatches int     `json:"mismatches"`
	Restored   int     `json:"restored"`
	Checks     []check `json:"checks"`
}

type check struct {
	Findings []line `json:"findings"`
}

// violates reports whether the line is that of a run which violates the rule.
func (l line) violates(rule string) bool {
	return slices.ContainsFunc(l.Checks, func(c check) bool {
		return slices.ContainsFunc(c.Findings, func(f line) bool { return f.Rule == rule })
	})
}

// usage is what a command has printed and cost, its workers and their programs included.
type usage struct {
	lines       []line
	cpu         time.Duration
	interrupted bool
}

func (u usage) all(kind string) []line {
	return slices.DeleteFunc(slices.Clone(u.lines), func(l line) bool { return l.Type != kind })
}

// finding returns the first finding of a rule, or with "" of any.
func (u usage) finding(rule string) (l line, ok bool) {
	for _, l := range u.all("finding") {
		if rule == "" || l.Rule == rule {
			return l, true
		}
	}
	return l, false
}

// until says when a command is interrupted. The zero value lets it finish.
type until struct {
	violation string // a rule
	after     time.Duration
}

// run accepts the exit codes of a verdict, and that of a mismatch if the command has counted it.
func (b build) run(stop until, args ...string) (u usage, err error) {
	c := exec.Command(string(b), slices.Insert(args, 1, "--json")...)
	var complaint bytes.Buffer
	c.Stderr = &complaint
	out, err := c.StdoutPipe()
	if err == nil {
		err = c.Start()
	}
	if err != nil {
		return u, err
	}
	u.lines, u.interrupted = follow(json.NewDecoder(bufio.NewReader(out)), stop, c.Process)
	const undecided = 2
	var exit *exec.ExitError
	if err = c.Wait(); err != nil && (!errors.As(err, &exit) || exit.ExitCode() > undecided && !u.interrupted && len(u.all("doctor")) == 0) {
		return u, fmt.Errorf("%s %s: %w: %s", b, strings.Join(args, " "), err, &complaint)
	}
	u.cpu = c.ProcessState.UserTime() + c.ProcessState.SystemTime()
	return u, nil
}

// follow reads the lines of a command, and interrupts it after the run at which it is to stop.
func follow(out *json.Decoder, stop until, p *os.Process) (all []line, interrupted bool) {
	for start := time.Now(); ; {
		var l line
		var otherType *json.UnmarshalTypeError // a field of the same name in another kind of line
		if err := out.Decode(&l); err != nil && !errors.As(err, &otherType) {
			return all, interrupted
		}
		all = append(all, l)
		if !interrupted && l.Type == "run" && (l.violates(stop.violation) || stop.after > 0 && time.Since(start) > stop.after) {
			interrupted = p.Signal(os.Interrupt) == nil
		}
	}
}

// hunt runs so many seeds, without shrinking.
func (b build) hunt(stop until, dir, scenario string, first, seeds, workers int, more ...string) (usage, error) {
	out, err := os.MkdirTemp(dir, "hunt")
	if err != nil {
		return usage{}, err
	}
	args := []string{"hunt", scenario, "--seeds", fmt.Sprintf("%d..%d", first, first+seeds-1), "--workers", fmt.Sprint(workers), "--shrink", "0", "--out", out}
	return b.run(stop, append(args, more...)...)
}

// warmUp makes the archives of Java's classes, which later runs find in a cache.
func (b build) warmUp(scenario string) error {
	if isJava := scenario == "apache" || strings.Contains(scenario, "curator"); !isJava {
		return nil
	}
	_, err := b.run(until{}, "run", scenario, "--seed", "1")
	return err
}

// onFinding runs a command that takes a plan, or the directory of a finding.
func (b build) onFinding(scenario string, args ...string) (usage, error) {
	if isFile := filepath.Ext(scenario) != ""; isFile {
		args = append(args, "--", scenario)
	}
	return b.run(until{}, args...)
}
