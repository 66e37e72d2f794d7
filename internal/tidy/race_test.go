package tidy

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// unraced are packages outside the pure zone that make race leaves out.
var unraced = map[string]string{
	"internal/browser":      "is raced in the tests of reports/ui, which use it",
	"bench/zookeeper":       "its tests are about arithmetic",
	"docs/course/exercises": "its tests run it in other builds",
	"internal/mutants":      "it starts the go command",
	"internal/readme":       "it starts the go command",
	"internal/cmdline":      "it has no goroutines",
	"internal/codecov":      "it starts the go command",
	"internal/self":         "it starts the go command",
	"internal/zkdata":       "it reads files, and starts no goroutine",
	"internal/testport":     "it asks the machine once",
	"internal/tidy":         "it starts the go command",
	"internal/usertest":     "it starts the go command",
	"scenarios/spec":        "it reads a file, and is done",
	"scenarios/zoo":         "it hunts by scenarios/campaign",
	"sim/exact":             "its programs are built with another runtime: make repeat-race",
	"sim/exact/overlay":     "it starts the go command",
}

// A package that has goroutines is tested with the race detector, or there is a reason why not.
func TestWhatHasGoroutinesIsRaced(t *testing.T) {
	makefile, err := os.ReadFile("../../Makefile")
	require.NoError(t, err)
	list := regexp.MustCompile(`(?s)\nRACE_PACKAGES = \$\(addprefix \./,(.*?)\)\n`).FindSubmatch(makefile)
	require.NotNil(t, list)
	raced := strings.Fields(strings.ReplaceAll(string(list[1]), "\\", ""))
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
