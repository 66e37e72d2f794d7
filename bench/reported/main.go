package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"time"
)

var (
	binary      = flag.String("zoobreak", "bin/zoobreak", "the `file` of the command")
	outDir      = flag.String("out", "zoobreak-out/reported", "the `directory` for libraries and reports")
	firstSeed   = flag.Int("first", 1, "the first `seed`")
	seedCount   = flag.Int("seeds", 20, "the `number` of seeds")
	shrink      = flag.Int("shrink", 0, "the most `runs` that shrink a finding")
	workers     = flag.Int("workers", runtime.NumCPU(), "the `number` of a hunt's workers")
	modes       = flag.String("with", "thorough,kills,pauses", "the `modes` of faults for the blind sample")
	onlyInstall = flag.Bool("install", false, "only download the libraries; the hunts then need no network")
)

func main() {
	flag.Parse()
	if err := run(flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "reported:", err)
		os.Exit(1)
	}
}

func run(names []string) error {
	bugs, err := bugsNamed(names)
	if err != nil {
		return err
	}
	if *firstSeed < 1 || *seedCount < 1 {
		return errors.New("-first and -seeds must be at least 1")
	}
	for _, path := range []*string{binary, outDir} {
		if *path, err = filepath.Abs(*path); err != nil {
			return err
		}
	}
	if err := install(bugs); err != nil || *onlyInstall {
		return err
	}
	return measureAll(bugs)
}

func measureAll(bugs []*bug) (failures error) {
	found, shown := 0, 0
	for _, b := range bugs {
		start := time.Now()
		s, err := b.measure()
		if err != nil {
			failures = errors.Join(failures, fmt.Errorf("%s: %w", b.Name, err))
			continue
		}
		fmt.Printf("%-24s %4.0f s  %s\n", b.Name, time.Since(start).Seconds(), s)
		if s.seed > 0 {
			found++
		}
		if s.shown {
			shown++
		}
	}
	fmt.Printf("found %d of %d; %d of those reports show the function that upstream fixed\n", found, len(bugs), shown)
	return failures
}

func (b *bug) measure() (score, error) {
	affected, err := release{b, b.Affected}.build()
	if err != nil {
		return score{}, err
	}
	last := *firstSeed + *seedCount - 1
	if b.Fixed == "" {
		return b.searchOnce(affected, nil, *firstSeed, last)
	}
	fixed, err := release{b, b.Fixed}.build()
	if err != nil {
		return score{}, err
	}
	if b.Blind {
		return b.searchOnce(affected, fixed, *firstSeed, last)
	}
	return b.search(affected, fixed, *firstSeed, last)
}
