package main

import (
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/usertest"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// openJournal opens that of a hunt, and says whether there is anything to resume, if that was asked for.
func openJournal(say io.Writer, cfg hunt.Config, test *usertest.Test, f huntFlags) (*hunt.Journal, error) {
	build, err := buildOf(cfg)
	if err != nil {
		return nil, err
	}
	if test != nil { // its testdata is not in its binary
		source, err := test.Source()
		if err != nil {
			return nil, err
		}
		build += source
	}
	j, err := hunt.OpenJournal(f.out, build, cfg, f.resume)
	j.Failed = func(err error) { printable.Fprintf(say, "zoobreak: this hunt cannot be resumed: %v\n", err) }
	switch {
	case err != nil || !f.resume:
	case j.Stale != nil:
		printable.Fprintf(say, "starting over: %v\n", j.Stale)
	case j.Resumes():
		printable.Fprintf(say, "resuming: earlier results are read from %s\n", f.out)
	default:
		printable.Fprintf(say, "starting over: %s has no unfinished hunt of this build with these arguments, scenarios and variables\n", f.out)
	}
	return j, err
}

// buildOf sums up what the workers of a hunt run: their binary, the scenarios that came from files, and the flags that change those.
// The journal itself checks the files that real processes and checkers read.
func buildOf(cfg hunt.Config) (string, error) {
	binary, err := os.Open(cfg.Pool.Program())
	if err != nil {
		return "", err
	}
	defer binary.Close()
	sum := crc32.New(crc32.MakeTable(crc32.Castagnoli)) // against accidents, in a few milliseconds
	for _, s := range cfg.Scenarios {
		d, _ := source(s)
		sum.Write(d.text)
		fmt.Fprintf(sum, "%q", keyOf(s))
		writeContainers(sum, s)
		writeVariables(sum, s)
		writeChecker(sum, s)
	}
	size, err := io.Copy(sum, binary)
	return fmt.Sprint(size, sum.Sum32()), err
}

// writeVariables writes the values that real processes get from this environment.
func writeVariables(w io.Writer, s *scenarios.Scenario) {
	for _, c := range roleCommands(s) {
		for _, entry := range slices.Concat(program.Inherited(), c.Env) {
			if !strings.Contains(entry, "=") {
				fmt.Fprintln(w, entry, os.Getenv(entry))
			}
		}
	}
}

// writeChecker writes what chooses the files of an external checker. That gets the whole environment, most of which differs
// from one shell to the next, so only search paths such as PYTHONPATH count.
func writeChecker(w io.Writer, s *scenarios.Scenario) {
	if len(s.Sources) == 0 {
		return
	}
	for _, entry := range sorting.Sorted(slices.Values(os.Environ())) {
		if name, _, _ := strings.Cut(entry, "="); strings.HasSuffix(name, "PATH") {
			fmt.Fprintln(w, entry)
		}
	}
}

func roleCommands(s *scenarios.Scenario) (all []*scenarios.Command) {
	roles := s.Roles
	if s.Service != nil {
		roles = slices.Concat(s.Service.Roles, roles)
	}
	for _, r := range roles {
		if r.Command != nil {
			all = append(all, r.Command)
		}
		if r.Command != nil && r.Command.Previous != nil {
			all = append(all, r.Command.Previous)
		}
	}
	return all
}
