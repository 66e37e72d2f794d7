package program

import (
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyATestInTheSharedStartUpRehearses(t *testing.T) {
	rehearses := func(version, command string, change func(*JVM)) bool {
		j := jvmOf(t, version, command)
		j.InStartup, j.MayRehearse = true, true
		change(j)
		return strings.Contains(strings.Join((&Program{IsClient: true}).Launch(j, false).Args, " "), "rehearse")
	}
	const test = "java -cp a.jar " + libraryMain
	unchanged := func(*JVM) {}
	assert.True(t, rehearses("11", test, unchanged))
	assert.False(t, rehearses("1.8.0", test, unchanged))
	assert.False(t, rehearses("17", "java Main "+libraryMain, unchanged))
	assert.False(t, rehearses("17", "java -XX:CompileThresholdScaling=30 "+libraryMain, unchanged))
	assert.False(t, rehearses("17", test, func(j *JVM) { j.InStartup = false }), "a restart")
	assert.False(t, rehearses("17", test, func(j *JVM) { j.MayRehearse = false }), "an older engine")
}

func TestNoProbedMethodIsRehearsed(t *testing.T) {
	for _, group := range rehearsed {
		for _, pattern := range group.methods {
			assert.Regexp(t, `^(java|jdk|sun)\.`, pattern)
			matches, err := path.Match(pattern, "java.util.concurrent.FutureTask::report")
			require.NoError(t, err)
			assert.False(t, matches, pattern)
		}
	}
}
