package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/host/readset"
)

// inputsOfShard returns the value of hunt.Result.Inputs.
func inputsOfShard(cfg hunt.Config, began time.Time) readset.Portable {
	dir := projectDir(cfg.Scenarios[0])
	inputs := readset.OfProject(dir, cfg.Pool.Inputs(), began)
	for _, s := range cfg.Scenarios {
		inputs = inputs.With(readset.OfText("the settings of "+s.Name, []byte(keyOf(s)), dir))
		if d, ok := source(s); ok && d.runsPrograms() {
			inputs = inputs.With(readset.OfText("the scenario "+s.Name, portableDefinition(d), dir))
		}
	}
	return inputs
}

// projectDir returns the directory of a scenario's file, or else the current one.
func projectDir(s *scenarios.Scenario) string {
	dir, _ := os.Getwd() // the scenario could not have been read without it
	for file, d := range read {
		if d.Name == s.Name && filepath.IsAbs(file) {
			dir = filepath.Dir(file)
		}
	}
	if resolved, err := filepath.EvalSymlinks(dir); err == nil { // as the paths of inputs are
		return resolved
	}
	return dir
}

// portableDefinition has what plans do not show of a scenario. It leaves out values from the environment, which may be
// secrets, and the digests of images, which differ if each shard builds its own.
func portableDefinition(d described) []byte {
	text := bytes.Clone(d.text)
	for _, command := range roleCommands(d.Scenario) {
		for _, c := range command.Containers {
			text = fmt.Appendln(text, c.Ports, c.Health, c.Retries, c.Repeats, c.MaxRetries)
			if len(c.Secrets) == 0 {
				text = fmt.Appendln(text, c.Args, c.Env, c.Files)
			}
		}
	}
	return text
}
