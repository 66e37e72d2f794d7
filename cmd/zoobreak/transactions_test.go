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

func TestTransactionsOnPostgreSQL(t *testing.T) {
	slowtest.ShortSeeds(t)
	zoobreak := inCluster(t, "transactions", "/usr/lib/postgresql/15/bin/postgres", "/usr/lib/python3/dist-packages/psycopg2")
	if zoobreak == nil {
		return
	}
	dir := t.TempDir()
	file := func(level string) string {
		text := strings.NewReplacer("LEVEL: serializable", "LEVEL: "+level, "postgres_driver.py", example(t, "clusters/transactions/postgres_driver.py")).
			Replace(contents(t, example(t, "clusters/transactions/postgres.yaml")))
		path := filepath.Join(dir, "postgres.yaml")
		require.NoError(t, os.WriteFile(path, []byte(text+"  interval: 50ms\nduration: 3s\n"), 0o666))
		return path
	}
	for _, seed := range []string{"1", "2"} {
		r := zoobreak("PGBIN=", "run", file("serializable"), "--seed", seed)
		assert.Zero(t, r.code, r.out+r.err)
		assert.Contains(t, r.out, "overlapped another; anomalies seen that the level allows")
	}
	r := zoobreak("PGBIN=", "run", file("read committed"), "--seed", "1", "--no-faults")
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "rule G-single")
	assert.Contains(t, r.out, "in the cycle T1 -rw-> T2")
}

func TestTheDriversOfTransactionsHaveAtMost40Lines(t *testing.T) {
	for _, file := range matches(t, example(t, "clusters/transactions"), "*_driver.py") {
		assert.LessOrEqual(t, strings.Count(contents(t, file), "\n"), 40, file)
	}
}
