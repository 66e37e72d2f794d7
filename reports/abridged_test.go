package reports

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestAnAbridgedJavaStackKeepsItsInnermostFrames(t *testing.T) {
	inner, outer := strings.Repeat("    at a.B.c(B.java:1)\n", 4), strings.Repeat("    at a.Runner.run(Runner.java:2)\n", 3)
	require.Equal(t, inner+"(4 more lines in the report)", abridged(inner+outer+"    (14 lines omitted)", 5))
	require.Contains(t, abridged(inner+outer+"Caused by: a.Bad", 5), "Caused by: a.Bad")
}

func TestALineOfAPythonPackageNamesThePackage(t *testing.T) {
	require.Equal(t, "jobs/__init__.py:5 submit", lineText(recorded.Line{File: "src/jobs/__init__.py", Number: 5, Function: "submit"}))
	require.Equal(t, "queue.py:5 submit", lineText(recorded.Line{File: "src/jobs/queue.py", Number: 5, Function: "submit"}))
}
