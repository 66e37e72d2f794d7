package readme

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

var row = regexp.MustCompile(`(?m)^([^\n]+?) {2,}(bug|limitation) .* of \d+ +(\S+)$`)

// The first hunt finds what docs/hunting.md shows, and says so in at most 70 lines.
func TestTheFirstHunt(t *testing.T) {
	t.Parallel()
	slowtest.LongOnly(t, "it runs the whole first hunt")
	documented := row.FindAllStringSubmatch(document(t, "docs/hunting.md"), -1)
	require.GreaterOrEqual(t, len(documented), 4)
	dir := t.TempDir()
	out, code := call(t, "hunt", "--out", dir, "--tier", "A") // tier B would build a copy first
	require.Equal(t, 1, code, out)
	for _, m := range documented {
		require.Regexp(t, `(?m)^`+regexp.QuoteMeta(m[1])+` +`+m[2]+` .* `+m[3]+`$`, out)
		require.FileExists(t, filepath.Join(dir, m[3], "report.html"))
	}
	require.Contains(t, out, "\nin a browser: ")
	require.Equal(t, 1, strings.Count(out, "To reproduce:"), out)
	require.LessOrEqual(t, strings.Count(out, "\n"), 70, out)
}
