package program

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyATestInTheSharedStartUpRehearses(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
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
	assert.False(t, rehearses("17", "java --module-path=lib "+libraryMain, unchanged))
	for _, isOld := range []bool{false, true} {
		assert.Equal(t, !isOld, rehearses("17", "java -cp . "+libraryMain, func(j *JVM) {
			j.RehearsesSelectors = isOld
			writeFiles(t, j.WorkDir, map[string]string{"a/Test.class": "jdk.net.hosts.file"})
		}))
	}
	assert.False(t, rehearses("17", test, func(j *JVM) { j.InStartup = false }), "a cold restart")
	assert.True(t, rehearses("17", test, func(j *JVM) { j.InStartup, j.InBoot = false, true }))
	assert.False(t, rehearses("17", test, func(j *JVM) { j.MayRehearse = false }), "an older engine")
}

// rehearse runs the library's rehearsal outside the simulator. It returns the JVM's log of compilations, and the properties that were read.
func rehearse(t *testing.T) (compiled string, properties []string) {
	java, err := exec.LookPath("java")
	if err != nil {
		t.Skip("it needs a JDK")
	}
	const source = "../../../../cmd/zoobreak/packages/java/src/main/java/zoobreak/"
	classes, java := t.TempDir(), realPath(java)
	out, err := exec.Command(filepath.Join(java, "../javac"), "-d", classes, source+"Rehearsal.java", source+"Concatenations.java", "testdata/Rehearses.java").CombinedOutput()
	require.NoError(t, err, "%s", out)
	j := &JVM{Program: Program{Path: java, Args: []string{java}}}
	options := slices.Concat(j.leanOptions(clientScale), j.rehearsalOptions())
	cmd := exec.Command(java, append(options, "-XX:+PrintCompilation", "-cp", classes, "zoobreak.Rehearses")...)
	var read strings.Builder
	cmd.Stderr = &read
	out, err = cmd.Output()
	require.NoError(t, err, read.String())
	return string(out), strings.Fields(read.String())
}

func TestTheRehearsalCompilesItsClassesAndReadsNoProperty(t *testing.T) {
	compiled, properties := rehearse(t)
	var names []string
	for _, group := range rehearsed {
		names = append(names, group.names...)
	}
	missing := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return strings.Contains(compiled, " "+name) })
	assert.Less(t, len(missing), len(names)/4, "each version of Java lacks only a few: %v", missing)
	assert.Equal(t, []string{"end.of.rehearsal"}, properties)
}
