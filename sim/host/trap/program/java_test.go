package program

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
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
