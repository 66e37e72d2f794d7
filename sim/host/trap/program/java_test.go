package program

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheUsersCompileThresholdsWin(t *testing.T) {
	later := func(toolOptions string) string {
		p := &Program{Args: []string{"java", "-XX:CompileThresholdScaling=1", "Main"}, Env: []string{"JAVA_TOOL_OPTIONS=" + toolOptions}}
		p.CompileLater()
		return strings.Join(p.Args, " ")
	}
	assert.Regexp(t, `^java -XX:CompileThresholdScaling=150 .* -XX:CompileThresholdScaling=1 Main$`, later(fixed["JAVA_TOOL_OPTIONS"]), "the JVM takes the last")
	assert.Equal(t, "java -XX:CompileThresholdScaling=1 Main", later("-XX:+IgnoreUnrecognizedVMOptions -Xcomp"))
}

func TestAFailedDumpIsNotCached(t *testing.T) {
	java := filepath.Join(t.TempDir(), "java")
	a := &Archive{java: java, file: filepath.Join(t.TempDir(), "a.jsa")}
	const writes = "#!/bin/sh\nfor a; do case $a in -XX:SharedArchiveFile=*) echo classes > \"${a#*=}\";; esac; done\n"

	require.NoError(t, os.WriteFile(java, []byte(writes+"exit 1"), 0o777))
	assert.Error(t, a.Make(nil))
	left, err := os.ReadDir(filepath.Dir(a.file))
	require.NoError(t, err)
	assert.Empty(t, left)

	require.NoError(t, os.WriteFile(java, []byte(writes), 0o777))
	require.NoError(t, a.Make(nil))
	assert.True(t, hasContent(a.file))
}
