//go:build unix

package readme

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestTheTutorial(t *testing.T) {
	slowtest.LongOnly(t, "it makes five hunts with no setting")
	t.Parallel()
	const page = "docs/tutorial.md"
	code, diffs := blocksOf(t, page, "go"), blocksOf(t, page, "diff")
	service, test := code[0], code[1]
	dir := moduleOf(t, "package tasks")
	run := func(service, command string, passes bool) string {
		t.Helper()
		require.NoError(t, os.WriteFile(filepath.Join(dir, "tasks.go"), []byte(service), 0o666))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "tasks_test.go"), []byte(test), 0o666))
		out, err := inModule(t, dir, strings.Fields(command)[1:]...)
		require.Equal(t, passes, err == nil, "%s\n%s", command, out)
		return out
	}

	withoutFaults := commandOf(t, page, "go test -short")
	run(service, withoutFaults, true)
	test = patched(t, test+"\n"+code[2], diffs[0])
	run(service, withoutFaults, true)

	requireShown(t, blocksOf(t, page, "text")[0], run(service, "go test", false))
	plans, err := filepath.Glob(filepath.Join(dir, "testdata/zoobreak/*.json"))
	require.NoError(t, err)
	require.NotEmpty(t, plans)

	test = patched(t, test, diffs[2])
	require.Regexp(t, `calls of which \d+ succeeded(?s:.*)every task is done`, run(patched(t, service, diffs[1]), commandOf(t, page, "go test -v"), true))
	require.Contains(t, run(service, "go test", false), filepath.Base(plans[0]), "the saved plan fails when the bug returns")

	test = strings.Replace(test, "if round < 10 {", "if round == 0 {\nmaster.Announce()\n}\nif round < 10 {", 1)
	covered := run(patched(t, service, diffs[1])+announce, "go test -v -cover -short", true)
	requireShown(t, "never reached  function  branch\ntasks.go:[...]  Announce  [...] err == zk.ErrNoAuth", covered)
}

// announce has a branch that no fault reaches.
const announce = `
func (m *Master) Announce() {
	if _, err := m.Conn.Create("/master", nil, 0, acl); err == zk.ErrNoAuth {
		println("no permission")
	}
}
`
