package main_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAFindingMasksTheSecretsInFilesThatAProgramReads(t *testing.T) {
	dir, zoobreak := programsIn(t, map[string]string{"db_password": "tulip-42\n", "app.yaml": "api_key: daisy-17\n"})
	r := zoobreak("hunt", "--no-faults", "--seeds", "1", "--clients", "1", "--shrink", "0", "--", "sh", "-c",
		`echo "zoobreak: fail refused $(cat db_password) $(cat app.yaml)"; sleep 999`)
	require.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "refused ********")
	for _, name := range []string{"plan.json", "report.html", "history.jsonl"} {
		assert.NotRegexp(t, "tulip-42|daisy-17", r.out+r.err+contentOf(t, onlyFinding(t, dir), name), name)
	}
}
