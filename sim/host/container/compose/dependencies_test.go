package compose

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The number of paths grows as the Fibonacci numbers do, so a search that follows each would not end.
func TestALadderOfDependencies(t *testing.T) {
	ladder := "s0: {image: a}, s1: {image: a, depends_on: [s0]}"
	for i := 2; i < 64; i++ {
		ladder += fmt.Sprintf(", s%d: {image: a, depends_on: [s%d, s%d]}", i, i-1, i-2)
	}
	p, err := load(t, services(ladder), Options{MaxServers: 64})
	require.NoError(t, err)
	assert.Len(t, p.Groups, 64)
	assert.Len(t, p.Groups[63].DependsOn, 2)
	_, err = load(t, services(ladder+", unbuilt: {build: .}"), Options{MaxServers: 64})
	assert.ErrorContains(t, err, "65 are servers, and the limit is 64", "before an image is opened")
}

func TestServicesMustBeConsistent(t *testing.T) {
	const off = ", b: {image: a, profiles: [debug]}"
	for text, want := range map[string]string{
		"a: {image: a, depends_on: [b]}, b: {image: a, links: [a]}": "cycle detected: a -> b -> a",
		"a: {image: a, depends_on: [b]}":                            `depends on undefined service "b"`,
		"a: {image: a, depends_on: [b]}" + off:                      "whose profile is not turned on",
		"a: {image: a, volumes: ['other:/data']}":                   "undefined volume other",
	} {
		_, err := load(t, services(text), Options{})
		assert.ErrorContains(t, err, want)
	}
	_, err := load(t, services("a: {image: a, depends_on: {b: {condition: service_started, required: false}}}"+off), Options{})
	assert.NoError(t, err)
}
