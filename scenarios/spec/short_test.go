package spec_test

import (
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/scenarios/spec"
)

// shortSeeds leaves only the faults that a file states, or that every seed has.
var shortSeeds = settings.Request{Entries: []settings.Entry{{Name: "without", Value: slowtest.DefaultModes, Source: settings.Variable}}}

func readShort(text []byte) (*scenarios.Scenario, *spec.File, error) {
	return spec.ReadWith(text, shortSeeds)
}

func readShortFile(name string) (*scenarios.Scenario, *spec.File, error) {
	return spec.ReadFileWith(name, shortSeeds)
}
