package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
)

func main() {
	binary := flag.String("binary", "bin/zoobreak", "the `file` of zoobreak")
	releases := flag.String("releases", "/opt/examples", "the `folder` of the releases that Debian lacks, such as postgresql-12.3")
	only := flag.String("run", "", "run only the plans and scenario files whose path matches this `regexp`")
	withMaven := flag.Bool("maven", false, "also replay the plans of Maven projects, which need the installed Java library")
	flag.Parse()
	if err := run(*binary, *releases, *only, *withMaven); err != nil {
		fmt.Fprintln(os.Stderr, "exampleplans:", err)
		os.Exit(1)
	}
}

// run must be called in the root of the repository.
func run(binary, releases, only string, withMaven bool) error {
	selected, badPattern := regexp.Compile(only)
	binary, badBinary := filepath.Abs(binary)
	releases, badReleases := filepath.Abs(releases)
	if err := errors.Join(badPattern, badBinary, badReleases); err != nil {
		return err
	}
	temp, err := os.MkdirTemp("", "example-plans-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	if out, err := exec.Command("git", "clone", "--quiet", ".", filepath.Join(temp, "clone")).CombinedOutput(); err != nil {
		return fmt.Errorf("git clone: %w: %s", err, out)
	}
	r := replayer{
		binary: binary, releases: releases, examples: filepath.Join(temp, "clone", "examples"), home: filepath.Join(temp, "home"),
		withMaven: withMaven, built: map[string]bool{},
	}
	if err := os.Mkdir(r.home, 0o777); err != nil {
		return err
	}
	return r.replayAll(selected)
}

// job is the replay of a plan, or the run of a scenario file.
type job struct {
	file string // below examples
	example
	do func() error // nil for the plan of a Go test
}

func (r replayer) jobs() (all []job, err error) {
	plans, err := plansIn(r.examples)
	for _, p := range plans {
		e, _ := exampleOf(p.file) // a test checks that it has one
		j := job{file: p.file, example: e}
		if p.Package == "" {
			j.do = func() error { return r.replay(p, e) }
		}
		all = append(all, j)
	}
	for _, e := range unplanned {
		all = append(all, job{path.Join(e.dir, e.program), e, func() error { return r.runWithoutFaults(e) }})
	}
	return all, err
}

func (r replayer) replayAll(selected *regexp.Regexp) error {
	jobs, err := r.jobs()
	if err != nil {
		return err
	}
	var passed, failed int
	var leftOut []string
	for _, j := range jobs {
		if !selected.MatchString(j.file) {
			continue
		}
		if j.do == nil {
			leftOut = append(leftOut, j.file+": its Go test runs it")
		} else if missing := r.missing(j.example); len(missing) > 0 {
			leftOut = append(leftOut, j.file+": needs "+strings.Join(missing, ", "))
		} else if err := j.do(); err != nil {
			failed++
			fmt.Printf("FAIL      %s: %v\n", j.file, err)
		} else {
			passed++
			fmt.Println("ok       ", j.file)
		}
	}
	for _, line := range leftOut {
		fmt.Println("left out ", line)
	}
	summary := fmt.Sprintf("%d ok, %d failed, %d left out", passed, failed, len(leftOut))
	if failed > 0 || passed == 0 {
		return errors.New(summary)
	}
	fmt.Println(summary)
	return nil
}
