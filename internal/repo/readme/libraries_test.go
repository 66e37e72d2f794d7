package readme

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestTheModelOfTheManualFindsALostUpdate(t *testing.T) {
	t.Parallel()
	slowtest.LongOnly(t, "it hunts and shrinks in a module of its own")
	const marker = "<!-- internal/repo/readme runs this model -->\n```go\n"
	text := document(t, "docs/go-libraries.md")
	dir := moduleOf(t, goBlock(t, text, marker))
	out, err := inModule(t, dir, "test", "-count=1")
	require.Error(t, err, out)
	require.Contains(t, out, `model-linearizable [bug]: {"add":`)

	require.NoError(t, os.WriteFile(filepath.Join(dir, "lock_test.go"), []byte(fixedBlock(t, text, marker)), 0o666))
	requirePasses(t, dir)
}
