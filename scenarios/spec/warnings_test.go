package spec_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
)

// assertWarnings takes YAML files, each with a part of its warning, or "" if it has none.
func assertWarnings(t *testing.T, files map[string]string) {
	realproc.Need(t)
	for text, want := range files {
		file := filepath.Join(t.TempDir(), "mine.yaml")
		require.NoError(t, os.WriteFile(file, []byte(text), 0o666))
		_, f, err := readShortFile(file)
		require.NoError(t, err, text)
		if want == "" {
			assert.Empty(t, f.Warnings(), text)
		} else {
			assert.ErrorContains(t, errors.Join(f.Warnings()...), want, text)
		}
	}
}

const (
	loneServer      = "roles: [{name: db, server: true, disk: true, command: sleep 9}]\n"
	serverAndClient = "roles: [{name: db, server: true, disk: true, command: sleep 9}, {name: c, command: sleep 9}]\n"
)

func TestFaultsThatAreNeverInjectedGetAWarning(t *testing.T) {
	assertWarnings(t, map[string]string{
		loneServer + "faults: {kinds: []}":                             "line 2, faults.kinds: it is empty, so no fault is injected",
		"roles: [{name: c, command: sleep 9}]\nfaults: {kinds: []}":    "no fault is injected",
		loneServer + "with: [kills]":                                   "line 2, with[0]: kills has no effect: it hits only clients",
		serverAndClient + "with: [pauses]\nfaults: {roles: [db]}":      "clients, and they are all spared",
		serverAndClient + "with: [disk-errors]\nfaults: {spare: [db]}": "servers, and they are all spared",
		loneServer + "with: [server-clocks]\nfaults: {max: 0}":         "faults.max is 0",
		loneServer + "with: [disk-damage]\nfaults: {kinds: [kill]}":    "faults.kinds lists none of [rot wipe]",
		loneServer + "with: [disk-damage]\nfaults: {kinds: [rot]}":     "",
		loneServer + "with: [disk-errors, server-clocks]":              "",
		loneServer + "faults: {kinds: [], max: 0}":                     "",
		serverAndClient + "with: [kills]\nfaults: {kinds: []}":         "",
		serverAndClient + "with: [kills]\nfaults: {max: 0}":            "",
	})
}

func TestExpectsNamesRules(t *testing.T) {
	assertWarnings(t, map[string]string{
		loneServer + "expects: LOG-lost, log-offsets":  `line 2, expects: no rule is called "log-offsets"; write LOG-offsets`,
		loneServer + "expects: true":                   `no rule is called "true"`,
		loneServer + "expects: LOG-lost, process-fail": "",
	})
	_, err := readYAML(t, loneServer+"expects: [LOG-lost, LOG-offsets]")
	assert.ErrorContains(t, err, "with commas and without brackets")
}

func TestAComparisonWithoutEffectGetsAWarning(t *testing.T) {
	assertWarnings(t, map[string]string{
		loneServer + "probe: test -e a; true":                            "the result of `test -e a` has no effect",
		loneServer + "check: '! grep x a; true'":                         "even with set -e",
		loneServer + "check: test -e a && test -e b; true":               "even with set -e",
		loneServer + "probe: set -eu; test -e a; true":                   "",
		loneServer + "probe: set -o nounset -o errexit; test -e a; true": "",
		loneServer + "probe: . ./strict.sh; test -e a; true":             "",
		loneServer + "probe: trap 'exit 1' ERR; test -e a; true":         "",
		loneServer + "check: grep x a && false; true":                    "",
		loneServer + "probe: test -e a; exit $?":                         "",
		loneServer + "probe: true; test -e a":                            "",
		loneServer + "check: test -e a; true":                            "",
	})
}

func TestACheckMustBeAbleToRun(t *testing.T) {
	_, err := readYAML(t, loneServer+"check: all")
	assert.ErrorContains(t, err, `write "checks: all"`)
	_, err = readYAML(t, loneServer+"check: no-such-program")
	assert.ErrorContains(t, err, "line 2, check")
}
