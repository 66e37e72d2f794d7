package main_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// halfway tells of one plan, as zootest would, and fails.
const halfway = `package a

import ("os"; "testing")

func TestA(t *testing.T) {
	os.WriteFile(os.Getenv("` + hunt.PlansEnv + `"), []byte("{\"file\": \"testdata/zoobreak/TestA-1.json\", \"state\": \"fixed\"}\n"), 0o666)
	_, limited := t.Deadline()
	t.Fatal("out of luck; a deadline:", limited)
}
`

func TestPlansShowsWhyATestDidNotGetToAll(t *testing.T) {
	slowtest.Mark(t)
	t.Setenv("GOWORK", "off")
	dir := t.TempDir()
	require.NoError(t, os.MkdirAll(filepath.Join(dir, hunt.KeptDir), 0o777))
	for name, text := range map[string]string{
		"go.mod": "module example.org/a\n", "a_test.go": halfway, hunt.KeptDir + "/TestA-1.json": "{}", hunt.KeptDir + "/TestA-2.json": "{}",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666))
	}
	r := zoobreakIn(t, dir, "plans")
	require.Contains(t, r.err, "out of luck; a deadline: false")
	require.Regexp(t, `TestA-2.json +not run, because a test failed first`, r.out)
}
