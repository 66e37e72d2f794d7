//go:build linux

package external

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
)

func stateless(c *Checker) *Checker {
	c.command[2] = strings.Replace(c.command[2], "a%20name", "a%20name stateless", 1)
	return c
}

const toggles = 1000

var toggling = slices.Repeat([]string{"/a", "on", "/a", "off"}, toggles/2)

func TestEqualReadsAreAskedOnceBesideTheAudit(t *testing.T) {
	const body = `ask node now /a; case $answer in *bad*) ask children /; say fail bad;; *) say ok; esac`
	cached, plain := stateless(invariant(t, body)), invariant(t, body)
	require.Equal(t, check(plain, writes(toggling...)), check(cached, writes(toggling...)))
	require.Equal(t, toggles, strings.Count(answers(t, plain), "\n"))
	require.Equal(t, 2+auditedHits+(toggles-2-auditedHits)/auditOneIn, strings.Count(answers(t, cached), "\n"))

	failing := writes("/a", "on", "/a", "bad")
	expected := check(plain, failing)
	require.Equal(t, outcome.Fail, expected.Verdict)
	for range 2 {
		require.Equal(t, expected, check(cached, failing))
	}
}

func TestAPropertyThatKeepsStateAfterAllIsAlwaysAsked(t *testing.T) {
	c := stateless(invariant(t, `ask node now /a; n=$((n+1)); [ $n = 5 ] && ask author; say ok`))
	check(c, writes(toggling...))
	require.Equal(t, toggles+1, strings.Count(answers(t, c), "\n"))
}
