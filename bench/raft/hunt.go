package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
)

// hunter hunts the store that is built in dir.
type hunter struct {
	zoobreak, dir         string
	first, seeds, workers int
}

// result is how a hunt ended.
type result struct {
	runs int    // up to and with the first that failed
	rule string // that it broke; empty if none failed
}

func (r result) String() string {
	if r.rule == "" {
		return fmt.Sprintf("not in %d", r.runs)
	}
	return fmt.Sprintf("%d, `%s`", r.runs, r.rule)
}

// line has the fields of zoobreak's JSON lines that are measured.
type line struct {
	Type string `json:"type"`
	Seed string `json:"seed"`
	Rule string `json:"rule"`
}

// control is the value of BUG for the correct store.
const control = "none"

// find hunts a bug. It returns an error if the correct store fails the same seed, because the finding is then not the bug's.
func (h hunter) find(scenario, bug string) (result, error) {
	r, err := h.hunt(scenario, bug)
	if err != nil || r.rule == "" || bug == control {
		return r, err
	}
	h.first, h.seeds = h.first+r.runs-1, 1
	correct, err := h.hunt(scenario, control)
	if err == nil && correct.rule != "" {
		err = fmt.Errorf("the correct store violates %s in seed %d of %s.yaml", correct.rule, h.first, scenario)
	}
	return r, err
}

// hunt runs seeds until one fails, and shrinks nothing.
func (h hunter) hunt(scenario, bug string) (result, error) {
	c := exec.Command(h.zoobreak, "hunt", filepath.Join(h.dir, scenario+".yaml"), "--json", "--shrink", "0", "--keep-going=false", "--workers", strconv.Itoa(h.workers),
		"--seeds", fmt.Sprintf("%d..%d", h.first, h.first+h.seeds-1), "--out", filepath.Join(h.dir, "out", scenario, bug))
	var complaint bytes.Buffer
	c.Env, c.Stderr = append(os.Environ(), "BUG="+bug), &complaint
	out, err := c.Output()
	const foundSomething = 1
	if exit := new(exec.ExitError); err != nil && (!errors.As(err, &exit) || exit.ExitCode() != foundSomething) {
		return result{}, fmt.Errorf("hunting %s with %s.yaml: %w: %s", bug, scenario, err, &complaint)
	}
	r := result{runs: h.seeds}
	for text := range bytes.Lines(out) {
		var l line
		if json.Unmarshal(text, &l) != nil || l.Type != "finding" {
			continue
		}
		seed, err := strconv.Atoi(l.Seed)
		if err != nil {
			return r, fmt.Errorf("the seed of a finding: %w", err)
		}
		if runs := seed - h.first + 1; r.rule == "" || runs < r.runs {
			r = result{runs, l.Rule}
		}
	}
	return r, nil
}
