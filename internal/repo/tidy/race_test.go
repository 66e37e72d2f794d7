package tidy

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// unraced are packages outside the pure zone that make race leaves out.
var unraced = map[string]string{
	"internal/testkit/browser":                      "is raced in the tests of reports/ui, which use it",
	"internal/testkit/conformance/overtcp":          "its test runs the register example on net/tcp, which is raced",
	"bench/recipes/coord":                           "it is the input of a benchmark",
	"bench/recipes":                                 "it runs one command at a time",
	"bench/recipes/services":                        "it is the input of a benchmark",
	"bench/reported":                                "it starts no goroutine",
	"sim/exact/layer":                               "only the deterministic runtime calls it from several goroutines",
	"bench/subtle/services":                         "it is the input of a benchmark",
	"bench/zookeeper":                               "its tests are about arithmetic",
	"docs/course/exercises":                         "its tests run it in other builds",
	"sim/host/gotest":                               "its test only looks up fields; the rest is raced in the tests of zootest",
	"sim/internal/bubbleclock":                      "it does nothing under the race detector",
	"internal/repo/mutants":                         "it starts the go command",
	"internal/repo/exampleplans":                    "it starts no goroutine",
	"internal/repo/readme":                          "it starts the go command",
	"internal/lib/cmdline":                          "it has no goroutines",
	"hunt/codecov":                                  "it starts the go command",
	"sim/host/trap":                                 "it starts no goroutine: the threads are those of other processes",
	"internal/lib/gojson":                           "it starts no goroutine",
	"internal/lib/memlimit":                         "it starts no goroutine",
	"internal/lib/ownfiles":                         "it starts no goroutine",
	"internal/lib/secret":                           "it starts no goroutine",
	"hunt/reportdir":                                "it starts no goroutine",
	"hunt/regression":                               "it starts no goroutine",
	"sim/host/readset":                              "it starts no goroutine",
	"sim/callsites/goroutines":                      "it starts no goroutine",
	"sim/callsites/processes":                       "it starts no goroutine",
	"sim/internal/stacks/remote":                    "it starts no goroutine",
	"sim/host/inputs":                               "it starts no goroutine",
	"sim/host/container":                            "it starts no goroutine",
	"sim/host/container/compose":                    "it starts no goroutine",
	"sim/host/container/store":                      "it starts no goroutine: its lock is between processes",
	"sim/host/internal/image":                       "it starts no goroutine",
	"sim/host/trap/affinity":                        "starts no goroutine",
	"history/traffic/protocol":                      "starts no goroutine",
	"sim/host/trap/budget":                          "it starts no goroutine",
	"sim/host/trap/internal/child":                  "its one timer only sends a signal",
	"sim/internal/stacks/hotspot":                   "it starts no goroutine",
	"sim/callsites/golang":                          "it starts no goroutine",
	"sim/host/trap/internal/child/internal/rewrite": "it starts no goroutine",
	"sim/host/trap/internal/child/internal/arch":    "it starts no goroutine",
	"sim/host/abi":                                  "it starts no goroutine",
	"sim/host/trap/tape":                            "it starts no goroutine",
	"sim/host/view":                                 "it starts no goroutine",
	"sim/host/trap/program":                         "it starts no goroutine",
	"internal/testkit/testimage":                    "it starts no goroutine",
	"internal/testkit/realproc":                     "it starts no goroutine",
	"internal/repo/long":                            "it starts no goroutine",
	"internal/testkit/built":                        "it starts the go command",
	"internal/repo/suite":                           "it starts the go command",
	"internal/repo/verdicts":                        "it starts one process at a time",
	"internal/repo/pins":                            "each of its guests has one goroutine",
	"internal/testkit/netns":                        "it starts no goroutine",
	"hunt/progress":                                 "its one goroutine shares nothing",
	"internal/lib/self":                             "it starts the go command",
	"node/zkdata":                                   "it reads files, and starts no goroutine",
	"internal/testkit/slowtest":                     "it has no goroutines",
	"internal/testkit/testport":                     "it asks the machine once",
	"internal/repo/tidy":                            "it starts the go command",
	"cmd/zoobreak/internal/usertest":                "it starts the go command",
	"scenarios/spec":                                "it reads a file, and is done",
	"hunt/zoo":                                      "it hunts by hunt",
	"sim/exact":                                     "its programs are built with another runtime, and raced by the row repeat-race of make long",
	"sim/exact/overlay":                             "it starts the go command",
}

// A package that has goroutines is tested with the race detector, or there is a reason why not.
func TestWhatHasGoroutinesIsRaced(t *testing.T) {
	raced := makeList(t, "RACE_PACKAGES")
	for _, p := range loaded(t).Packages {
		if inPureZone(p.Path) || !slices.ContainsFunc(p.Files, File.IsTest) {
			continue
		}
		is := slices.ContainsFunc(raced, func(pattern string) bool {
			below, all := strings.CutSuffix(pattern, "/...")
			return p.Path == pattern || all && (p.Path == below || strings.HasPrefix(p.Path, below+"/"))
		})
		require.NotEqual(t, is, unraced[p.Path] != "", "%s: in RACE_PACKAGES of the Makefile, or in unraced, and not in both", p.Path)
	}
}

// go test -run passes if no test has a name, so a renamed test would silently drop out of make race.
func TestRacedTestsExist(t *testing.T) {
	var sources strings.Builder
	for _, dir := range makeList(t, "RACE_IN_PART") {
		files, err := filepath.Glob(filepath.Join("../../..", dir, "*_test.go"))
		require.NoError(t, err)
		for _, file := range files {
			source, err := os.ReadFile(file)
			require.NoError(t, err)
			sources.Write(source)
		}
	}
	for _, name := range makeList(t, "RACE_TESTS") {
		require.True(t, strings.Contains(sources.String(), "\nfunc Test"+name+"("), "RACE_TESTS of the Makefile has %s, and no package of RACE_IN_PART has that test", name)
	}
}

// makeList returns the words of a variable of the Makefile, without the prefix that it adds to them.
func makeList(t *testing.T, variable string) []string {
	t.Helper()
	makefile, err := os.ReadFile("../../../Makefile")
	require.NoError(t, err)
	joined := strings.ReplaceAll(string(makefile), "\\\n", " ")
	list := regexp.MustCompile(`(?m)^` + variable + ` = (?:\$\(addprefix \./,)?([^)\n]+)`).FindStringSubmatch(joined)
	require.NotNil(t, list, variable)
	return strings.Fields(list[1])
}
