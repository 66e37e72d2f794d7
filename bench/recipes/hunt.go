package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/zoobreak/zoobreak/bench/recipes/coord"
)

// hunter runs the tests of package coord under one name.
type hunter struct {
	binary, name string
	seeds        int
	processes    bool   // with that setting
	shrinks      bool   // with the default budget
	keep         string // a folder for the findings, or ""

	cpu time.Duration // of its hunts of mistakes, without the controls
}

// finding has the fields of a saved plan that are measured.
type finding struct {
	Rule      string `json:"rule"`
	Signature string `json:"signature"`
	Tier      string `json:"tier"`
	Plan      struct {
		Seed   int               `json:"seed,string"`
		Faults []json.RawMessage `json:"faults"`
	} `json:"plan"`
}

// find returns the first finding of a mistake, or nil. It is an error if the correct recipe fails that seed too.
func (h *hunter) find(m coord.Mistake) (*finding, error) {
	f, err := h.hunt(m, 1, h.seeds)
	if err != nil || f == nil {
		return nil, err
	}
	// One seed alone may decide nothing, which fails the test. Only a finding counts against the correct recipe.
	if control, _ := h.hunt(coord.Mistake{Test: m.Test}, f.Plan.Seed, f.Plan.Seed); control != nil {
		return nil, fmt.Errorf("the correct recipe violates %s in seed %d of %s/%s", control.Rule, f.Plan.Seed, m.Test, h.name)
	}
	return f, nil
}

// hunt runs a test in an empty directory, so that it has no saved plans but those that it finds.
func (h *hunter) hunt(m coord.Mistake, first, last int, flags ...string) (*finding, error) {
	dir, err := os.MkdirTemp("", "recipes")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	flags = append(flags, fmt.Sprintf("-zoobreak.seeds=%d..%d", first, last), "-zoobreak.workers=1") // more would run seeds ahead, in vain
	flags = append(flags, "-zoobreak.keep-going=false")
	if !h.shrinks {
		flags = append(flags, "-zoobreak.shrink=0")
	}
	output, failure := h.test(dir, m, flags...)
	f, err := earliest(filepath.Join(dir, "testdata", "zoobreak"))
	if err == nil && f == nil && failure != nil {
		if len(reportsIn(dir)) > 0 && m.Name != "" {
			log.Printf("%s, %s: no replay showed its failure, which tier A allows; it counts as missed", m.Name, h.name)
			return nil, nil
		}
		return nil, fmt.Errorf("%s failed without a finding: %w\n%s", m.Test, failure, output)
	}
	if f != nil && h.keep != "" && m.Name != "" {
		err = os.CopyFS(filepath.Join(h.keep, m.Name, h.label(), h.name), os.DirFS(filepath.Join(dir, "zoobreak-out")))
	}
	if err == nil && h.shrinks && m.Name != "" {
		err = h.replayOnCorrect(dir, m)
	}
	return f, err
}

func (h *hunter) test(dir string, m coord.Mistake, flags ...string) (output []byte, err error) {
	test := exec.Command(h.binary, append([]string{"-test.run=^" + m.Test + "$"}, flags...)...)
	test.Dir = dir
	test.Env = append(os.Environ(), "MISTAKE="+m.Name, "SUBTEST="+h.name)
	if h.processes {
		test.Env = append(test.Env, "ZOOBREAK_PROCESSES=1")
	}
	output, err = test.CombinedOutput()
	if state := test.ProcessState; state != nil && m.Name != "" {
		h.cpu += state.UserTime() + state.SystemTime()
	}
	return output, err
}

// replayOnCorrect returns an error unless the correct form passes each plan that the hunt of a mistake has saved.
func (h *hunter) replayOnCorrect(dir string, m coord.Mistake) error {
	plans, _ := filepath.Glob(filepath.Join(dir, "testdata", "zoobreak", "*.json")) // the pattern is valid
	for _, plan := range plans {
		if output, err := h.test(dir, coord.Mistake{Test: m.Test}, "-zoobreak.plan="+plan); err != nil {
			return fmt.Errorf("the correct form fails a shrunk plan of %s/%s: %w\n%s", m.Test, h.name, err, output)
		}
	}
	return nil
}

func earliest(plans string) (*finding, error) {
	files, err := filepath.Glob(filepath.Join(plans, "*.json"))
	if err != nil {
		return nil, err
	}
	var first *finding
	for _, file := range files {
		f, err := readJSON[finding](file)
		if err != nil {
			return nil, err
		}
		if first == nil || f.Plan.Seed < first.Plan.Seed {
			first = &f
		}
	}
	return first, nil
}

func readJSON[T finding | report](file string) (value T, err error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return value, err
	}
	if err := json.Unmarshal(data, &value); err != nil {
		return value, fmt.Errorf("%s: %w", file, err)
	}
	return value, nil
}
