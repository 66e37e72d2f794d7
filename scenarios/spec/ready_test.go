package spec_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheFormsOfReady(t *testing.T) {
	for form, want := range map[string]string{
		`8080`:                                 "guard 0 8080 <nil>",
		`"localhost:8080"`:                     "guard 0 8080 <nil>",
		`tcp://db2:5432`:                       "db 2 5432 <nil>",
		`http://guard/health?full=1&a=b`:       "guard 0 80 http://guard/health?full=1&a=b",
		`http://${ZOOBREAK_HOST}:81/`:          "guard 0 81 http://localhost:81/",
		`http://$HOST:81`:                      "guard 0 81 http://localhost:81",
		`[CMD, echo, a b]`:                     `["echo" "a b"]`,
		`[CMD-SHELL, "echo a || exit 1"]`:      `["sh" "-c" "echo a || exit 1"]`,
		`[echo, "${HOST}:1", $HOSTNAME]`:       `["echo" "${ZOOBREAK_HOST}:1" "$HOSTNAME"]`,
		`echo $HOST`:                           `["sh" "-c" "echo ${ZOOBREAK_HOST}"]`,
		`for HOST in a b; do echo $HOST; done`: `["sh" "-c" "for HOST in a b; do echo $HOST; done"]`,
	} {
		s, err := readYAML(t, twoRoles+"    ready: "+form)
		require.NoError(t, err, form)
		guard := s.System.Roles[1]
		got := fmt.Sprintf("%q", guard.Ready)
		if e := guard.ReadyAt; e != nil {
			got = fmt.Sprint(e.Role, " ", e.Instance, e.Port, e.URL)
		}
		assert.Equal(t, want, got, form)
	}
}

func TestAMessageSaysWhatToWrite(t *testing.T) {
	const task = "  - {name: migrate, once: true, command: echo, "
	for rest, want := range map[string]string{
		"    ready: 70000":                       `line 9, roles[2].ready: the port "70000" is not 1 to 65535`,
		"    ready: https://guard/health":        "for https write the port alone, or a command",
		"    ready: http://gaurd/health":         `"gaurd" is not among db, guard`,
		"    ready: db4:80":                      `"db4" is not among db, guard`,
		"    ready: http://db/${ZOOBREAK_ROLE}":  "a URL may have only ${ZOOBREAK_HOST}",
		"ready: 8080":                            "line 9, ready: it does not say which role to check; write one of db, guard",
		"setup: http://db/init":                  "only ready takes a port or a URL",
		"setup: [echo a, echo b]":                `for several commands write "|" after the key`,
		"    init: [echo a, echo b]":             `for several commands write "|" after the key`,
		"ready_timeout: 5":                       "line 9, ready_timeout: 5 has no unit; write 5s",
		"    depends_on: {db: {condition: any}}": "for service_completed_successfully give it once: true",
		"    once: true":                         "line 9, roles[2].once: a server keeps running",
		task + "count: 2}":                       "line 9, roles[3].count: a role with once: true has one process",
		task + "ready: 80}":                      "is ready when its command has exited with 0",
		task + "}\nfaults: {roles: migrate}":     "no fault reaches such a role",
	} {
		_, err := readYAML(t, twoRoles+rest)
		assert.ErrorContains(t, err, want, rest)
	}
}

func TestWarningsAboutTheStart(t *testing.T) {
	const other = "  - {name: other, files: {my.conf: a}, "
	for rest, want := range map[string]string{
		"setup: echo $HOST":                              "line 9, setup: $HOST has no value here",
		"    depends_on: client":                         "guard waits only half a second for client; give client once: true",
		other + "command: cat ./my.conf}":                "my.conf is created as /simdisk/my.conf",
		other + "command: cat --config=my.conf}":         "my.conf is created as /simdisk/my.conf",
		other + "command: cat /simdisk/my.conf}":         "",
		other + "command: cat my.conf, dir: /simdisk}":   "",
		other + "command: 'cd /simdisk && cat my.conf'}": "",
		"    depends_on: db":                             "",
		"    ready: [echo, $HOST]":                       "",
	} {
		file := filepath.Join(t.TempDir(), "mine.yaml")
		require.NoError(t, os.WriteFile(file, []byte(twoRoles+rest), 0o666))
		_, f, err := readShortFile(file)
		require.NoError(t, err, rest)
		if want == "" {
			assert.Empty(t, f.Warnings(), rest)
		} else {
			assert.ErrorContains(t, errors.Join(f.Warnings()...), want, rest)
		}
	}
}

func TestARoleThatRunsOnceIsInNoPlan(t *testing.T) {
	for _, p := range plansOf(t, twoRoles+"  - {name: migrate, once: true, command: echo}\nwith: [kills]") {
		require.Equal(t, 2, p.Clients)
		require.Equal(t, 5, p.Servers)
	}
}
