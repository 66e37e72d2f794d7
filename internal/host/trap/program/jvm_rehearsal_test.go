package program

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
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
