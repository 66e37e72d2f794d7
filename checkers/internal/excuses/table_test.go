package excuses

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheReferenceListsEachExcuseInOrder(t *testing.T) {
	page, err := os.ReadFile("../../../docs/reference/checks.md")
	require.NoError(t, err)
	_, rest, _ := strings.Cut(string(page), "### Excuses")
	for _, row := range Table {
		i := strings.Index(rest, "`"+row.Name+"`")
		require.GreaterOrEqual(t, i, 0, row.Name)
		rest = rest[i:]
	}
}
