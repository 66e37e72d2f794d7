package main_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestAReplayThatDiffersNamesTheFileThatChanged(t *testing.T) {
	slowtest.EndToEnd(t)
	dir, zoobreak := programsIn(t, map[string]string{
		"s.yaml": "{roles: [{name: app, command: sh app.sh}], faults: {max: 0}, duration: 2s}",
		"app.sh": `echo *.sh; . ./library.sh; sleep 1; echo "zoobreak: fail it is wrong"; sleep 99`, "library.sh": "echo one",
	})
	r := zoobreak("hunt", "s.yaml", "--seeds", "1..1", "--workers", "1", "--shrink", "0")
	require.Equal(t, 1, r.code, r.out+r.err)
	finding := onlyFinding(t, dir)
	assert.Contains(t, contentOf(t, finding, "finding.json"), `bin/sleep"`)
	r = zoobreak("plans", "kept", "--add", finding, "--no-neighbors", "--", "s.yaml")
	require.Equal(t, 1, r.code, r.out+r.err)
	assert.NotContains(t, r.err, "digest")

	unread := filepath.Join(dir, "unread.sh")
	require.NoError(t, os.WriteFile(unread, nil, 0o666))
	assert.Contains(t, zoobreak("plans", "kept", "--no-neighbors", "--", "s.yaml").err, ": the list of files in "+dir+" changed\n")
	require.NoError(t, os.Remove(unread))

	require.NoError(t, os.WriteFile(filepath.Join(dir, "library.sh"), []byte("sleep 99"), 0o666))
	assert.Contains(t, zoobreak("replay", finding, "--no-neighbors", "--", "s.yaml").err, ": library.sh changed\n")
	assert.Contains(t, zoobreak("plans", "kept", "--no-neighbors", "--", "s.yaml").err, ": library.sh changed\n")
}
