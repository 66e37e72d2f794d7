package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
)

func main() {
	var (
		filter     = flag.String("cases", "", "run only the rows whose name matches this `regexp`")
		seeds      = flag.Int("seeds", 200, "seeds in which a bug must be found")
		fixedSeeds = flag.Int("fixed-seeds", 1000, "seeds in which a fixed version must be clean; 0 skips fixed versions")
		zoobreak   = flag.String("zoobreak", "../../bin/zoobreak", "the zoobreak `command` of this checkout")
		out        = flag.String("out", "../../zoobreak-out/field", "`directory` for test binaries, logs and reports")
	)
	flag.Parse()
	if err := run(*filter, *seeds, *fixedSeeds, *zoobreak, *out); err != nil {
		fmt.Fprintln(os.Stderr, "field:", err)
		os.Exit(1)
	}
}

func run(filter string, seeds, fixedSeeds int, zoobreak, out string) error {
	if seeds < 1 || fixedSeeds < 0 {
		return errors.New("-seeds must be at least 1, and -fixed-seeds at least 0")
	}
	names, err := regexp.Compile(filter)
	if err != nil {
		return fmt.Errorf("-cases: %w", err)
	}
	bugs, releases, plans := matching(reported, names), matching(newest, names), matching(replays, names)
	if len(bugs)+len(releases)+len(plans) == 0 {
		return fmt.Errorf("-cases: no name in cases.go matches %q", filter)
	}
	h := &hunter{binaries: map[release]string{}}
	if h.zoobreak, err = filepath.Abs(zoobreak); err != nil {
		return err
	}
	if h.out, err = filepath.Abs(out); err != nil {
		return err
	}
	m := measurement{hunt: h.hunt, seeds: seeds, fixedSeeds: fixedSeeds}
	if err := errors.Join(m.printReported(os.Stdout, bugs), m.printNewest(os.Stdout, releases), m.printReplays(os.Stdout, plans)); err != nil {
		return fmt.Errorf("%w\nThe logs are in %s", err, h.out)
	}
	return nil
}

func matching(all []benchCase, names *regexp.Regexp) []benchCase {
	return slices.DeleteFunc(slices.Clone(all), func(c benchCase) bool { return !names.MatchString(c.name) })
}
