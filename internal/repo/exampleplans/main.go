package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

func main() {
	binary := flag.String("binary", "bin/zoobreak", "the `file` of zoobreak")
	releases := flag.String("releases", "/opt/examples", "the `folder` of the releases that Debian lacks, such as postgresql-12.3")
	only := flag.String("run", "", "replay only the plans whose path matches this `regexp`")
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

func (r replayer) replayAll(selected *regexp.Regexp) error {
	plans, err := plansIn(r.examples)
	if err != nil {
		return err
	}
	var reproduced, failed int
	var leftOut []string
	for _, p := range plans {
		if !selected.MatchString(p.file) {
			continue
		}
		e, _ := exampleOf(p.file) // a test checks that it has one
		if p.Package != "" {
			leftOut = append(leftOut, p.file+": its Go test runs it")
		} else if missing := r.missing(e); len(missing) > 0 {
			leftOut = append(leftOut, p.file+": needs "+strings.Join(missing, ", "))
		} else if err := r.replay(p, e); err != nil {
			failed++
			fmt.Printf("FAIL      %s: %v\n", p.file, err)
		} else {
			reproduced++
			fmt.Println("ok       ", p.file)
		}
	}
	for _, line := range leftOut {
		fmt.Println("left out ", line)
	}
	summary := fmt.Sprintf("%d reproduced, %d did not, %d left out", reproduced, failed, len(leftOut))
	if failed > 0 || reproduced == 0 {
		return errors.New(summary)
	}
	fmt.Println(summary)
	return nil
}
