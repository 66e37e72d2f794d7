package readme

import (
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEachExampleHasARow(t *testing.T) {
	t.Parallel()
	// Only Git can tell the examples from the reports that a hunt leaves beside them.
	tracked, err := exec.Command("git", "-C", root, "ls-tree", "-d", "--name-only", "HEAD:examples").Output()
	if err != nil {
		t.Skip("it needs a Git checkout")
	}
	folders := slices.Sorted(strings.FieldsSeq(string(tracked)))
	require.NotEmpty(t, folders)

	var rows []string
	for _, m := range regexp.MustCompile(`(?m)^\| \[([^]]+)\]`).FindAllStringSubmatch(document(t, "examples/README.md"), -1) {
		rows = append(rows, m[1])
	}
	require.Equal(t, folders, rows, "examples/README.md needs one row for each folder, in alphabetical order")
}
