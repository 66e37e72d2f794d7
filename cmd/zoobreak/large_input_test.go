//go:build linux && !race

package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// underMemoryLimit runs a shell's command line, in which $0 is zoobreak. That has 2.4 GiB of address space, of which Go takes 1.5.
func underMemoryLimit(t *testing.T, dir, line string) result {
	c := exec.Command("sh", "-c", "ulimit -v 2500000; "+line, binary)
	c.Dir = dir
	return run(t, c)
}

// writeSparse writes a file that begins with a text, and takes no room on the disk for the rest.
func writeSparse(t *testing.T, name, beginning string, size int64) {
	require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o777))
	require.NoError(t, os.WriteFile(name, []byte(beginning), 0o666))
	require.NoError(t, os.Truncate(name, max(size, int64(len(beginning)))))
}

func TestAnInputThatExceedsTheMemoryIsRefused(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, name := range []string{"a.yaml", "a.json", "a.env", "a.edn", "store/latest/history.txt", "finding/history.jsonl"} {
		writeSparse(t, filepath.Join(dir, name), "", 2<<30)
	}
	for name, text := range map[string]string{
		"finding/outcome.json": "{}",
		"names.yaml":           "compose: a.yaml",
		"includes.yaml":        "include: [a.yaml]",
		"extends.yaml":         "services: {db: {extends: {file: a.yaml, service: db}}}",
		"variables.yaml":       "services: {db: {image: ./db.tar, env_file: a.env}}",
	} {
		writeSparse(t, filepath.Join(dir, name), text, 0)
	}
	for command, file := range map[string]string{
		"run a.yaml": "a.yaml", "hunt a.json": "a.json", "hunt --servers a.yaml -- true": "a.yaml",
		"run names.yaml": "a.yaml", "run includes.yaml": "a.yaml", "run extends.yaml": "a.yaml", "run variables.yaml": "a.env",
		"check a.edn": "a.edn", "check store": "history.txt", "check finding": "history.jsonl",
	} {
		r := underMemoryLimit(t, dir, `"$0" `+command)
		assert.Equal(t, 64, r.code, command)
		assert.Contains(t, r.err, file+": it has 2048 MiB, which is too much for the memory limit of this process", command)
		assert.Equal(t, 1, strings.Count(r.err, "\n"), r.err)
	}
}

func TestALargeHistoryThatFitsKeepsItsVerdict(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	const calls = "{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}\n" +
		"{:process 0 :type :invoke :f :read :value nil}\n{:process 0 :type :ok :f :read :value "
	comment := "; " + strings.Repeat("x", 5<<20) + "\n"
	for read, code := range map[string]int{"1": 0, "2": 1} {
		writeSparse(t, filepath.Join(dir, "a.edn"), comment+calls+read+"}\n", 0)
		for _, line := range []string{
			`"$0" check a.edn`, `cat a.edn | "$0" check /dev/stdin`, `"$0" check /dev/fd/3 3<a.edn`, `cat a.edn | "$0" check /dev/stdin --out=/dev/fd/3 3>copy`,
		} {
			r := underMemoryLimit(t, dir, line)
			assert.Equal(t, code, r.code, "%s: %s", line, r.err)
		}
	}
}
