package main

import (
	"path/filepath"
	"slices"
)

// These cases are correct tests with no setting, run as users run them. Each follows a run without faults, which makes its builds
// and class-data archives.

func defaultCases(before *checkout) []benchCase {
	const allSeeds = "-zoobreak.seeds=100" // the default, which the tests of the services lower for make test
	return []benchCase{
		{"the README's fixed lock", passInGo("./testdata/fixed")},
		{"the Go service of orders", passInGo(string(servicesTest), "-run=^TestOrders$", allSeeds)},
		{"bench/kazoo", func(c *checkout) (sample, error) { return passKazoo(c, before) }},
		{"bench/curator", func(c *checkout) (sample, error) { return passCurator(c, before) }},
	}
}

func passInGo(pkg string, flags ...string) func(*checkout) (sample, error) {
	return func(c *checkout) (sample, error) {
		inModule, test := command{dir: c.module}, slices.Concat([]string{"go", "test", "-count=1", "-timeout=0", pkg}, flags)
		if _, err := inModule.run(append(test, "-zoobreak.no-faults", "-zoobreak.seeds=1")...); err != nil {
			return sample{}, err
		}
		return inModule.run(slices.Concat(offline, test)...)
	}
}

func passKazoo(c, before *checkout) (sample, error) {
	inProject, pytest, err := newPythonProject(c, filepath.Join(before.source, "bench", "kazoo"))
	if err != nil {
		return sample{}, err
	}
	return inProject.run(pytest...)
}

func passCurator(c, before *checkout) (sample, error) {
	p, err := newCuratorProject(c, before)
	if err != nil {
		return sample{}, err
	}
	p.allWorkers = true
	if _, err := p.testClass("jobs.JobsTest", 0, "-Dzoobreak.no-faults", "-Dzoobreak.seeds=1"); err != nil {
		return sample{}, err
	}
	return p.testClass("jobs.JobsTest", 0)
}
