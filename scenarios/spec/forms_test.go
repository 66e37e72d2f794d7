package spec_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
)

const oneRole = "roles:\n  - name: a\n    command: sleep 1\n"

func TestOtherSpellingsOfAFile(t *testing.T) {
	s, err := readYAML(t, `
x-server: &server {server: True, disk: yes}
x-size: &size {count: 2}
roles:
  - <<: [*server, *size]
    name: a
    x-note: ignored
    command: [echo, True, no]
    env: [DEBUG=True, OPTIONS=a=b, TOKEN]
    files: {x-file: On}
probe: true
`)
	require.NoError(t, err)
	r := s.Service.Roles[0]
	assert.True(t, r.Disk)
	assert.Equal(t, 2, r.Count)
	assert.Equal(t, []string{"echo", "True", "no"}, r.Command.Args)
	assert.Equal(t, []string{"DEBUG=True", "OPTIONS=a=b", "TOKEN"}, r.Command.Env)
	assert.Equal(t, map[string]string{"x-file": "On"}, r.Command.Files)
	assert.Equal(t, []string{"true"}, s.Service.ProbeCommand.Args)
}

func TestAMistakeIsNamedByItsCause(t *testing.T) {
	for _, c := range [][2]string{
		{"roles:\n\t- name: a\n", "line 2: it is indented with a tab"},
		{oneRole + "\tcount: 2\n", "line 4: it is indented with a tab"},
		{oneRole + "    dir: |\n      a\n\tb\n", "line 6: it is indented with a tab"},
		{oneRole + "probe: echo note: x\n", "line 4: the value of probe has a colon"},
		{oneRole + "probe: [echo, note: x]\n", `line 4, probe: each argument must be a text or a number; quote one`},
		{oneRole + "probe: [echo, n${ZOOBREAK_HOST}]\n", "line 4: quote the value with ${ZOOBREAK_HOST}"},
		{oneRole + "probe: \"my tool\" --check\n", "line 4: the value of probe goes on after its closing quote"},
		{oneRole + "    env: [A=1, A=2]\n", "line 4, roles[0].env: A is set twice"},
		{oneRole + "    env: {A: [1]}\n", "line 4, roles[0].env: A: it must be a text"},
		{oneRole + "    env:\n      A: " + strings.Repeat("x", 200_000), "line 5, roles[0].env.A: it is too long"},
		{oneRole + "    count: 99999999999999999999\n", "line 4, roles[0].count: the number 99999999999999999999 is too large"},
		{oneRole + "    environment: {A: b}\n", "line 4, roles[0].environment: there is no such field; it is a key of Docker Compose; write env"},
		{"services:\n  a: {image: b}\n" + oneRole, "line 1, services: there is no such field; it is a key of Docker Compose; keep them in their own file"},
	} {
		_, err := readYAML(t, c[0])
		assert.ErrorContains(t, err, c[1])
	}
}

func TestAVariableThatStaysLiteralGetsAWarning(t *testing.T) {
	realproc.Need(t)
	for fields, want := range map[string]string{
		`command: [echo, $ZOOBREAK_INSTANCE]`:                      "line 2, roles[0].command: $ZOOBREAK_INSTANCE stays as it is, because no shell reads it; write ${ZOOBREAK_INSTANCE}",
		`command: [sh, -c, 'echo $0', $USER]`:                      "$USER stays",
		`command: echo, env: {A: "${HOME}/a"}`:                     "roles[0].env.A: ${HOME} stays",
		`command: echo, env: ["A=${ZOOBREAK_DIR}"]`:                "disk: true",
		`command: echo, files: {a: "id=$ZOOBREAK_HOST"}`:           "write ${ZOOBREAK_HOST}",
		`command: echo, files: {a: "${ZOOBREAK_ID}"}`:              "no such variable",
		`command: echo $HOME $ZOOBREAK_INSTANCE`:                   "",
		`command: [env, sh, -ec, 'echo $HOME']`:                    "",
		`command: sh /simdisk/run, files: {run: 'echo $HOME'}`:     "",
		`command: echo, files: {log.xml: '${LEVEL} $host'}`:        "",
		`command: echo, env: {A: "${ZOOBREAK_HOST}", B: pa$$word}`: "",
	} {
		file := filepath.Join(t.TempDir(), "mine.yaml")
		require.NoError(t, os.WriteFile(file, []byte("roles:\n  - {name: a, "+fields+"}\n"), 0o666))
		_, f, err := readShortFile(file)
		require.NoError(t, err, fields)
		if want == "" {
			assert.Empty(t, f.Warnings(), fields)
		} else {
			assert.ErrorContains(t, errors.Join(f.Warnings()...), want, fields)
		}
	}
}
