package main

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/bench/recipes/coord"
)

// oneWorker keeps the time independent of the number of processors: more workers run seeds ahead.
const oneWorker = "-zoobreak.workers=1"

// row is a group of cases that -rows can select.
type row struct {
	cases []benchCase
	sum   string // the name of their sum; empty if that means nothing
	// seconds is the least CPU time over which the older checkout is measured in each case. Those must pass, and may be repeated.
	seconds float64
}

type benchCase struct {
	name    string
	measure func(*checkout) (sample, error)
}

// rows has the recipes and mistakes that the older checkout knows.
func rows(before *checkout) map[string]row {
	var mistakes, passing []benchCase
	listed := map[string]bool{}
	for _, m := range coord.Mistakes {
		if !strings.Contains(before.mistakes, strconv.Quote(m.Name)) {
			continue
		}
		mistakes = append(mistakes, findMistake(m))
		if !listed[m.Test] {
			passing, listed[m.Test] = append(passing, pass(m.Test)), true
		}
	}
	return map[string]row{
		"lock":     {cases: []benchCase{{"a busy lock, to its report", findLostUpdate}}},
		"mistakes": {cases: mistakes, sum: "**all mistakes**"},
		"redis":    {cases: []benchCase{{"Redis, the hunt", findLostWrite}, {"Redis, the replay after the fix", replayAfterFix}}},
		"java":     {cases: tutorialCases()},
		"module":   {cases: []benchCase{{"the first run of five tests in Java", firstRunOfModule}}},
		"curator":  {cases: curatorCases(before), sum: "**all mistakes of bench/curator**"},
		"services": {cases: serviceCases(before), seconds: 240},
		"defaults": {cases: defaultCases(before), seconds: 120},
		"passing":  {cases: passing, sum: "**all correct recipes**"},
		"correct":  {cases: correctCases(before), sum: "**all correct tests**"},
		"build":    {cases: []benchCase{coldBuild("the command", zoobreak), coldBuild("a user's test", lockTest)}},
	}
}

func findLostUpdate(c *checkout) (sample, error) {
	dir, err := c.prepare(lockTest)
	if err != nil {
		return sample{}, err
	}
	s, _, err := command{dir: dir}.hunt(c.binary(lockTest), oneWorker)
	return s, err
}

func findMistake(m coord.Mistake) benchCase {
	return benchCase{m.Name + ", " + *nameFlag, func(c *checkout) (sample, error) {
		dir, err := c.prepare(recipesTest)
		if err != nil {
			return sample{}, err
		}
		test := command{dir: dir, env: []string{"MISTAKE=" + m.Name, "SUBTEST=" + *nameFlag}}
		s, finding, err := test.hunt(c.binary(recipesTest), "-test.run=^"+m.Test+"$", oneWorker)
		if err != nil {
			return s, err
		}
		test.env[0] = "MISTAKE=" // the correct form must pass the shrunk plan; that is not timed
		_, err = test.run(c.binary(recipesTest), "-test.run=^"+m.Test+"$", oneWorker, "-zoobreak.plan="+filepath.Join(finding, "plan.json"))
		return s, err
	}}
}

func pass(name string) benchCase {
	return benchCase{fmt.Sprintf("%s, %s, %d seeds", name, *nameFlag, *seedsFlag), func(c *checkout) (sample, error) {
		dir, err := c.prepare(recipesTest)
		if err != nil {
			return sample{}, err
		}
		test := command{dir: dir, env: []string{"MISTAKE=", "SUBTEST=" + *nameFlag}}
		return test.run(c.binary(recipesTest), "-test.run=^"+name+"$", oneWorker, fmt.Sprint("-zoobreak.seeds=1..", *seedsFlag))
	}}
}

const redisFile = "redis.yaml"

// writeRedis writes the scenario file, with more flags for the server.
func writeRedis(dir, flags string) error {
	text, err := testdata.ReadFile("testdata/" + redisFile)
	if err != nil {
		return err
	}
	const last = "--appendonly yes"
	return os.WriteFile(filepath.Join(dir, redisFile), bytes.Replace(text, []byte(last), []byte(last+flags), 1), 0o666)
}

func huntRedis(c *checkout) (s sample, finding string, err error) {
	dir, err := c.prepare(zoobreak)
	if err == nil {
		err = writeRedis(dir, "")
	}
	if err != nil {
		return s, "", err
	}
	return command{dir: dir}.hunt(c.binary(zoobreak), "hunt", "--workers", "1", redisFile)
}

// findLostWrite returns the median of several hunts, because one takes only a second.
func findLostWrite(c *checkout) (_ sample, err error) {
	var samples [5]sample
	for i := range samples {
		if samples[i], _, err = huntRedis(c); err != nil {
			return sample{}, err
		}
	}
	slices.SortFunc(samples[:], func(a, b sample) int { return cmp.Compare(a.CPU, b.CPU) })
	return samples[len(samples)/2], nil
}

func replayAfterFix(c *checkout) (sample, error) {
	_, finding, err := huntRedis(c)
	if err != nil {
		return sample{}, err
	}
	dir := filepath.Join(finding, "..", "..")
	if err := writeRedis(dir, " --appendfsync always"); err != nil {
		return sample{}, err
	}
	return command{dir: dir}.run(c.binary(zoobreak), "replay", finding, "--", redisFile)
}

// coldBuild has an empty build cache, and the flags that a user has.
func coldBuild(name string, p program) benchCase {
	return benchCase{"a cold build of " + name, func(c *checkout) (sample, error) {
		dir, err := os.MkdirTemp(c.module, "cache")
		if err != nil {
			return sample{}, err
		}
		defer os.RemoveAll(dir)
		return c.build(p, filepath.Join(dir, "binary"), "GOCACHE="+dir, "GOFLAGS=-buildvcs=false", "GOGC=100")
	}}
}
