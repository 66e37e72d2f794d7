package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWithoutTheSimulatorATestIsSkippedExceptInCI(t *testing.T) {
	t.Setenv("CI", "")
	r := withoutSimulator("pytest", "darwin/arm64")
	assert.Equal(t, testSkipped, r.Verdict)
	assert.Contains(t, r.Headline, "darwin/arm64; --zoobreak-real")
	t.Setenv("CI", "true")
	assert.Equal(t, testBroken, withoutSimulator("junit", "linux/arm64").Verdict)
	assert.Nil(t, withoutSimulator("junit", "linux/amd64"))
}
