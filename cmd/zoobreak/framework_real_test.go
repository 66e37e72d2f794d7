package main

import (
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWithoutTheSimulatorATestIsSkippedExceptInCI(t *testing.T) {
	t.Setenv("CI", "")
	r := withoutSimulator("pytest", "darwin/arm64")
	assert.Equal(t, testSkipped, r.Verdict)
	assert.Contains(t, r.Headline, "darwin/arm64; --zoobreak-real")
	t.Setenv("CI", "true")
	assert.Equal(t, testBroken, withoutSimulator("junit", "linux/riscv64").Verdict)
	assert.Nil(t, withoutSimulator("junit", "linux/amd64"))
	assert.Nil(t, withoutSimulator("pytest", "linux/arm64"))
}

func TestAMacGetsTheCommandForAContainer(t *testing.T) {
	t.Setenv("CI", "")
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("requirements.txt", nil, 0o666))
	advice := withoutSimulator("pytest", "darwin/arm64").Headline
	assert.Regexp(t, `not tried on a Mac\): docker run .* sh -c 'pip install -r requirements.txt && pytest'$`, advice)
	assert.FileExists(t, regexp.MustCompile(`docker build -q -f (\S+)`).FindStringSubmatch(advice)[1])
}
