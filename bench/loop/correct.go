package main

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
)

// These cases are correct tests, which must keep their verdicts from one release to the next. They include programs that a
// harsher hunt would break: some finish, some give up, and some sleep and then check.

// correctSeeds is what a test of real processes runs by default, and a Go test under -short.
const correctSeeds = "1..20"

func correctCases(before *checkout) (all []benchCase) {
	for _, p := range []program{recipesTest, servicesTest, correctTest} {
		for _, name := range before.testsOf(p) {
			all = append(all, correctGoTest(p, name))
		}
	}
	own := func(c *checkout) string { return filepath.Join(c.module, string(correctTest)) }
	for _, file := range []string{"finishes.yaml", "gives_up.yaml", "sleeps.yaml", "server.yaml", "redis.yaml"} {
		all = append(all, correctFile(own, file))
	}
	example := func(name string) func(*checkout) string {
		return func(*checkout) string { return filepath.Join(before.source, "examples", name) }
	}
	return append(all, correctFile(example("kazoo"), "data_watch.yaml"), correctFile(example("curator"), "cache.yaml", "bash", "build.sh"))
}

var testFunction = regexp.MustCompile(`(?m)^func (Test\w+)\(`)

func (c *checkout) testsOf(p program) (names []string) {
	dir := os.DirFS(filepath.Join(c.module, string(p)))
	files, _ := fs.Glob(dir, "*_test.go") // the pattern is valid
	for _, file := range files {
		text, _ := fs.ReadFile(dir, file) // the build reports the error
		for _, match := range testFunction.FindAllSubmatch(text, -1) {
			names = append(names, string(match[1]))
		}
	}
	return names
}

func correctGoTest(p program, name string) benchCase {
	return benchCase{name, func(c *checkout) (sample, error) {
		dir, err := c.prepare(p)
		if err != nil {
			return sample{}, err
		}
		test := command{dir: dir, env: []string{"MISTAKE=", "SUBTEST=" + *nameFlag}, exit: anyExit}
		return test.run(c.binary(p), "-test.run=^"+name+"$", oneWorker, "-zoobreak.seeds="+correctSeeds)
	}}
}

// correctFile hunts a scenario file in a copy of its folder, after a command that builds its programs, if there is one.
func correctFile(folder func(*checkout) string, file string, build ...string) benchCase {
	return benchCase{file, func(c *checkout) (sample, error) {
		dir, err := c.prepare(zoobreak)
		if err = cmp.Or(err, os.CopyFS(dir, os.DirFS(folder(c)))); err == nil && len(build) > 0 {
			_, err = command{dir: dir}.run(build...)
		}
		if err != nil {
			return sample{}, err
		}
		// Each checkout makes its own class-data archives. The system's Python has kazoo.
		env := []string{"XDG_CACHE_HOME=" + filepath.Join(dir, "cache"), fmt.Sprint("PATH=/usr/bin:", os.Getenv("PATH"))}
		return command{dir: dir, env: env, exit: anyExit}.run(append(offline, c.binary(zoobreak), "hunt", "--workers", "1", "--seeds", correctSeeds, file)...)
	}}
}
