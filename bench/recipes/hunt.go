package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/zoobreak/zoobreak/bench/recipes/coord"
)

// hunter runs the tests of package coord under one name.
type hunter struct {
	binary, name string
	seeds        int
}

// finding has the fields of a saved plan that are measured.
type finding struct {
	Rule string `json:"rule"`
	Plan struct {
		Seed int `json:"seed,string"`
	} `json:"plan"`
}

// find returns the first finding of a mistake, or nil. It is an error if the correct recipe fails that seed too.
func (h hunter) find(m coord.Mistake) (*finding, error) {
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
func (h hunter) hunt(m coord.Mistake, first, last int) (*finding, error) {
	dir, err := os.MkdirTemp("", "recipes")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	test := exec.Command(h.binary, "-test.run=^"+m.Test+"$", "-zoobreak.shrink=0", fmt.Sprintf("-zoobreak.seeds=%d..%d", first, last))
	test.Dir = dir
	test.Env = append(os.Environ(), "MISTAKE="+m.Name, "SUBTEST="+h.name)
	output, failure := test.CombinedOutput()
	f, err := earliest(filepath.Join(dir, "testdata", "zoobreak"))
	if err == nil && f == nil && failure != nil {
		return nil, fmt.Errorf("%s failed without a finding: %w\n%s", m.Test, failure, output)
	}
	return f, err
}

func earliest(plans string) (*finding, error) {
	files, err := filepath.Glob(filepath.Join(plans, "*.json"))
	if err != nil {
		return nil, err
	}
	var first *finding
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		var f finding
		if err := json.Unmarshal(data, &f); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		if first == nil || f.Plan.Seed < first.Plan.Seed {
			first = &f
		}
	}
	return first, nil
}
