package main_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestTheWalletExample(t *testing.T) {
	slowtest.LongOnly(t, "it hunts a whole example")
	slowtest.ShortSeeds(t)
	zoobreak := inCluster(t, "../wallet", "/usr/lib/postgresql/15/bin/postgres", "/usr/lib/python3/dist-packages/psycopg2",
		"/usr/lib/python3/dist-packages/gunicorn", "/usr/bin/curl")
	if zoobreak == nil {
		return
	}
	with := func(bug string) string {
		dir := t.TempDir()
		require.NoError(t, os.CopyFS(dir, os.DirFS(example(t, "wallet"))))
		file := filepath.Join(dir, "wallet.yaml")
		require.NoError(t, os.WriteFile(file, []byte(strings.Replace(contents(t, file), "BUG: race", "BUG: "+bug, 1)), 0o666))
		return file
	}
	for bug, symptom := range map[string]string{"race": "overdrew the wallet", "retry": "was booked twice"} {
		r := zoobreak("LANG=C", "hunt", with(bug), "--seeds", "1..20", "--workers", "1", "--shrink", "0", "--out", t.TempDir())
		assert.Equal(t, 1, r.code, r.err)
		assert.Contains(t, r.out, symptom)
	}
	r := zoobreak("LANG=C", "run", with("none"), "--seed", "3")
	assert.Zero(t, r.code, r.out+r.err)

	// The database answers one keepalive probe during a query, and then loses power.
	plan, err := filepath.Abs("testdata/wallet-dead-database.json")
	require.NoError(t, err)
	r = zoobreak("LANG=C", "run", with("none"), "--plan", plan)
	assert.Zero(t, r.code, r.out+r.err)
}
