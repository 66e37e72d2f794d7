package readme

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// The server of docs/go-servers.md loses a line, and passes with the fix that the page shows.
func TestYourServerInTierB(t *testing.T) {
	slowtest.LongOnly(t, "it hunts in tier B with no setting")
	const server, test = "<!-- internal/repo/readme runs this as main.go -->\n```go\n", "<!-- internal/repo/readme runs this as main_test.go -->\n```go\n"
	text := document(t, "docs/go-servers.md")
	dir := moduleOf(t, goBlock(t, text, test))
	hunt := func(main string) (string, error) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "main.go"), []byte(main), 0o666))
		c := exec.Command(zoobreak, "test", "--tier", "B", "-count=1", "-vet=off")
		c.Dir, c.Env = dir, moduleEnv(t)
		out, err := c.CombinedOutput()
		return string(out), err
	}
	out, err := hunt(goBlock(t, text, server))
	require.Error(t, err, out)
	require.Regexp(t, `(?s)durable \[bug\].*server 1 loses power.*dropped(, leaving zeros)?: write .*recovered \d+ lines.*replayed 2 of 2`, out)
	out, err = hunt(fixedBlock(t, text, server))
	require.NoError(t, err, out)
}
