package main

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
)

// errUndecided is for a hunt that has tested nothing, as when a plan's faults do not fire on the fixed release.
var errUndecided = errors.New("undecided")

// surveyor is a test on one release, in a hunt that goes on after each finding.
type surveyor interface {
	survey(name, option string) ([]result, error)
}

// searchOnce judges one hunt. A finding counts if it has the symptom, and the fixed release, unless nil, lacks that on its plan.
func (b *bug) searchOnce(affected, fixed surveyor, first, last int) (s score, err error) {
	findings, err := affected.survey("hunt", fmt.Sprintf("seeds=%d..%d", first, last))
	if err != nil {
		return s, err
	}
	for i, f := range findings {
		if !b.hasSymptom(f) {
			s.unrelated++
			continue
		}
		var control []result
		if fixed != nil {
			control, err = fixed.survey("finding-"+strconv.Itoa(i+1), "plan="+f.plan)
		}
		if err != nil && !errors.Is(err, errUndecided) {
			return s, err
		}
		if err == nil && !slices.ContainsFunc(control, b.hasSymptom) {
			s.seed = f.seed
			return s, nil
		}
		s.unfixed++
	}
	return s, nil
}

// surveyCommand has the settings that the README advises for a service in CI.
func (t test) surveyCommand(option string) *exec.Cmd {
	options := []string{option, "with=" + *modes, "strict", "keep-going", "no-neighbors",
		"shrink=" + strconv.Itoa(*shrink), "workers=" + strconv.Itoa(*workers)}
	for _, rule := range t.Accept {
		options = append(options, "accept="+rule)
	}
	if t.isGo() {
		return exec.Command(*binary, append([]string{"test", "-v", "-vet=off", "-count=1"}, prefixed("-zoobreak.", options)...)...)
	}
	return exec.Command(*binary, slices.Concat([]string{"hunt", "--plans=zoobreak-plans"}, prefixed("--", options), t.program())...)
}

// survey returns the findings in the order of their seeds. Their reports stay in the folder of that name, and the output beside it.
func (t test) survey(name, option string) ([]result, error) {
	cmd := t.surveyCommand(option)
	cmd.Dir = t.dir()
	output, failure := cmd.CombinedOutput()
	reports := filepath.Join(t.dir(), name)
	if err := os.WriteFile(reports+".txt", output, 0o644); err != nil {
		return nil, err
	}
	if err := os.Rename(filepath.Join(t.dir(), "zoobreak-out"), reports); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if !t.isGo() && cmd.ProcessState.ExitCode() == 2 {
		failure = errUndecided
	}
	findings, err := readFindings(reports)
	if err == nil && failure != nil && (cmd.ProcessState.ExitCode() != 1 || len(findings) == 0) {
		err = fmt.Errorf("no verdict: %w; see %s.txt", failure, reports)
	}
	return findings, err
}

func readFindings(reports string) (findings []result, err error) {
	for _, file := range findFiles(reports, "*/finding.json") {
		report := filepath.Dir(file)
		var plan struct {
			Seed int `json:",string"`
		}
		r := result{plan: filepath.Join(report, "plan.json")}
		err = errors.Join(err, r.readFinding(report), readJSON(r.plan, &plan))
		r.seed = plan.Seed
		findings = append(findings, r)
	}
	slices.SortStableFunc(findings, func(a, b result) int { return cmp.Compare(a.seed, b.seed) })
	return findings, err
}
