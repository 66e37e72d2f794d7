package spec_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/scenarios"
)

func readYAML(t *testing.T, text string) (*scenarios.Scenario, error) {
	realproc.Need(t)
	file := filepath.Join(t.TempDir(), "mine.yaml")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o666))
	s, _, err := readShortFile(file)
	return s, err
}

const system = `# a comment
duration: 5s
roles:
  - &store
    name: store
    server: true
    count: 3
    command: [sleep, 010, 1.10, yes]
    env: {PORT: 7000, TOKEN: null}
    files:
      conf/id: |
        ${ZOOBREAK_INSTANCE}
    patterns: [{match: 'term (\d+)', declare: leads $1}]
  - {<<: *store, name: cache, count: 1}
  - name: user
    command: echo "$HOME" | cat
probe: sleep 1
with: [kills, disk-errors]
`

func TestAFileWithRoles(t *testing.T) {
	for _, text := range []string{system, "\ufeff" + strings.ReplaceAll(system, "\n", "\r\n"), "---\n" + system + "---\n"} {
		s, err := readYAML(t, text)
		require.NoError(t, err)
		assert.Equal(t, []any{"mine", 4, 1, 5 * time.Second}, []any{s.Name, s.Servers, s.Clients, s.Duration})
		store := s.Service.Roles[0]
		assert.True(t, store.Disk)
		assert.Equal(t, []string{"sleep", "010", "1.10", "yes"}, store.Command.Args)
		assert.Equal(t, []string{"PORT=7000", "TOKEN"}, store.Command.Env)
		assert.Equal(t, map[string]string{"conf/id": "${ZOOBREAK_INSTANCE}\n"}, store.Command.Files)
		assert.Equal(t, store.Command.Args, s.Service.Roles[1].Command.Args)
		assert.Equal(t, []string{"sh", "-c", `echo "$HOME" | cat`}, s.Roles[0].Command.Args)
		assert.Equal(t, []string{"sleep", "1"}, s.Service.ProbeCommand.Args)
	}
}

func TestYAMLMayBeLikeABuiltInScenario(t *testing.T) {
	s, err := readYAML(t, "scenario: 1\nname: five\nlike: servers\nservers: 5\n")
	require.NoError(t, err)
	assert.Equal(t, 5, s.Servers)
}

func TestAMistakeInARoleHasItsLine(t *testing.T) {
	const role = "roles:\n  - name: a\n    command: sleep 1\n"
	for text, want := range map[string]string{
		"":                              "it is empty",
		"roles: [":                      "line 1",
		role + "    comand: x\n":        "line 4, roles[0].comand",
		role + "    count: 0\n":         "line 4, roles[0].count: 0 is not 1 to 64",
		role + "    disk: xfs\n":        "line 4, roles[0].disk: it must be true, false, ext4 or strict",
		role + "    dir: nope\n":        "nope is not a directory",
		role + "    name: b\n":          "line 4, roles[0].name",
		role + role[7:]:                 `line 4, roles[1].name: there are two roles called "a"`,
		role + "with: [kill]\n":         `line 4, with[0]: "kill" is not among`,
		role + "with: [Kills, x]\n":     `line 4, with[1]: "x" is not among`,
		role + "probe: sleep 1\n":       "line 4, probe: a probe needs a role with server: true",
		role + "clients: 2\n":           "line 4, clients",
		role + "like: servers\n":        "line 4, like",
		role + "writes: [a]\n":          "line 4, writes[0]",
		role + "---\nname: b\n":         "a second document",
		"roles: &a [*a]":                "alias",
		role + "    files: {../x: y}\n": `the file "../x" is not on the disk`,
		role + "    patterns: [{match: x, declare: y}]": `pattern 1: declare: "y" is no declaration`,
		"roles: [{name: a, command: no-such-program}]":  "no-such-program is not in PATH",
		"roles: [{name: A_1, command: sleep 1}]":        "must be a host name",
	} {
		_, err := readYAML(t, text)
		assert.ErrorContains(t, err, want, text)
	}
}

func TestOurOwnVariablesNeedNoShell(t *testing.T) {
	s, _, err := readShort([]byte(`{"name": "x", "roles": [{"name": "a", "command": "echo ${ZOOKEEPER} n${ZOOBREAK_INSTANCE}"}, {"name": "b", "command": "echo ${HOME}"}]}`))
	require.NoError(t, err)
	assert.Equal(t, []string{"echo", "${ZOOKEEPER}", "n${ZOOBREAK_INSTANCE}"}, s.Roles[0].Command.Args)
	assert.Equal(t, "sh", s.Roles[1].Command.Args[0])
}
