package main

import (
	"errors"
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/host/trap"
)

func TestWithoutTheSimulatorATestIsSkippedExceptInCI(t *testing.T) {
	t.Setenv("CI", "")
	r := withoutSimulator("pytest", "darwin/arm64", nil)
	assert.Equal(t, testSkipped, r.Verdict)
	assert.Contains(t, r.Headline, "darwin/arm64; --zoobreak-real")
	t.Setenv("CI", "true")
	assert.Equal(t, testBroken, withoutSimulator("junit", "linux/riscv64", nil).Verdict)
	assert.Nil(t, withoutSimulator("junit", "linux/amd64", nil))
	assert.Nil(t, withoutSimulator("pytest", "linux/arm64", func() error { return nil }))
}

func TestAKernelThatDoesNotFitOnArm64SkipsATest(t *testing.T) {
	t.Setenv("CI", "")
	r := withoutSimulator("pytest", "linux/arm64", func() error { return errors.New("this kernel has pages of 16 KiB") })
	assert.Equal(t, testSkipped, r.Verdict)
	assert.Contains(t, r.Headline, "16 KiB")
}

func TestAKernelThatProtectsCodeSkipsNoTest(t *testing.T) {
	t.Setenv("CI", "")
	assert.Nil(t, withoutSimulator("pytest", "linux/arm64", func() error { return errors.Join(trap.ErrReadOnlyCode) }))
}

func TestAMacGetsTheCommandForAContainer(t *testing.T) {
	t.Setenv("CI", "")
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("requirements.txt", nil, 0o666))
	advice := withoutSimulator("pytest", "darwin/arm64", nil).Headline
	assert.Regexp(t, `not tried on a Mac\): docker run .* sh -c 'pip install -r requirements.txt && pytest'$`, advice)
	assert.FileExists(t, regexp.MustCompile(`docker build -q -f (\S+)`).FindStringSubmatch(advice)[1])
}
