package readme

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const watcher = "<!-- internal/repo/readme breaks this watcher, and fixes it -->\n```go\n"

// The watcher of docs/go-test.md has a stale view after a session expiry, and passes with the fix that follows it.
func TestTheWatcherThatMissesAChange(t *testing.T) {
	t.Parallel()
	slowtest.LongOnly(t, "it hunts and shrinks in a module of its own")
	text := document(t, "docs/go-test.md")
	dir := moduleOf(t, goBlock(t, text, watcher))
	out, err := inModule(t, dir, "test", "-count=1")
	require.Error(t, err, out)
	require.Regexp(t, `(?s)view-converges \[bug\].*sees /config as.*sets /config to.*servers expire.*getData /config with a watch`, out)

	require.NoError(t, os.WriteFile(filepath.Join(dir, "lock_test.go"), []byte(fixedBlock(t, text, watcher)), 0o666))
	requirePasses(t, dir)
}
