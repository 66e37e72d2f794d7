package compat

import (
	"bufio"
	"context"
	"encoding/json"
	"flag"
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"
)

// copyOfSample returns a writable copy of a directory of the release's samples. Server data is kept as an archive, because
// its log is a mebibyte of mostly zeros.
func (r *release) copyOfSample(t *testing.T, name string) string {
	t.Helper()
	parent := t.TempDir()
	source, dir := filepath.Join(r.sampleDir(), name), filepath.Join(parent, name)
	if exists(source) {
		require.NoError(t, os.CopyFS(dir, os.DirFS(source)))
	} else {
		require.NoError(t, execute(".", "tar", "-xzf", source+".tar.gz", "-C", parent))
	}
	return dir
}

var otherSamples = flag.String("samples", "", "use the samples in this `directory`: those of the first release, and a directory for each later one")

func (r *release) sampleDir() string {
	if *otherSamples != "" {
		return filepath.Join(*otherSamples, r.samples)
	}
	return filepath.Join("testdata", "samples", r.commit)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func TestStoredFindingsReplayAndRender(t *testing.T) { forEachRelease(t, findingsReplayAndRender) }

func findingsReplayAndRender(t *testing.T, r *release) {
	z := cli{t: t, path: binary, dir: r.copyOfSample(t, "findings")}
	findings, err := os.ReadDir(z.dir)
	require.NoError(t, err)
	require.NotEmpty(t, findings)
	for _, f := range findings {
		var stored struct{ Finding struct{ Signature string } }
		content, err := os.ReadFile(filepath.Join(z.dir, f.Name(), "finding.json"))
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(content, &stored))

		replay := r.replay(z, filepath.Join(z.dir, f.Name()))
		require.Equal(t, 1, replay.code, "%s: %s", f.Name(), replay.stderr)
		require.Contains(t, signaturesIn(t, replay, stored.Finding.Signature), stored.Finding.Signature)

		report := z.run("report", f.Name())
		require.Equal(t, 0, report.code, "%s: %s", f.Name(), report.stderr)
		require.FileExists(t, filepath.Join(z.dir, f.Name(), "report.html"))
	}
}

// replay replays a finding. One of real processes has a file with the words that name its program.
func (r *release) replay(z cli, finding string) output {
	if !r.processes {
		return z.run("replay", finding, "--json")
	}
	args, err := os.ReadFile(filepath.Join(finding, "args"))
	require.NoError(z.t, err)
	flags, _ := os.ReadFile(filepath.Join(finding, "flags")) // most have none
	words := strings.Fields(string(flags) + " -- " + string(args))
	return withProcesses(z.t, r.copyOfSample(z.t, "programs")).run(append([]string{"replay", finding, "--json"}, words...)...)
}

func TestStoredServerDataOpensWhole(t *testing.T) { forEachRelease(t, serverDataOpensWhole) }

func serverDataOpensWhole(t *testing.T, r *release) {
	conn := serve(t, r.copyOfSample(t, "data"))

	_, _, err := conn.Get("/private")
	require.ErrorIs(t, err, zk.ErrNoAuth)
	require.NoError(t, conn.AddAuth("digest", []byte("app:example")))
	data, _, err := conn.Get("/private")
	require.NoError(t, err)
	require.Equal(t, "only for app", string(data))

	items, _, err := conn.Children("/queue")
	require.NoError(t, err)
	require.Len(t, items, 249)
	require.NotContains(t, items, "item-0000000008")
	data, stat, err := conn.Get("/queue/item-0000000007")
	require.NoError(t, err)
	require.Equal(t, "grüße", string(data))
	require.EqualValues(t, 1, stat.Version)
	data, _, err = conn.Get("/queue/item-0000000249")
	require.NoError(t, err)
	require.Equal(t, "value 249", string(data))
}

// serve starts a server on a data directory, on loopback, and connects to it.
func serve(t *testing.T, data string) *zk.Conn {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	t.Cleanup(cancel)
	server := exec.CommandContext(ctx, binary, "serve", "--data", data, "--client", "127.0.0.1:0", "--id", "1", "--json")
	server.Stderr = t.Output()
	stdout, err := server.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, server.Start())
	t.Cleanup(func() { server.Wait() }) // the test's context has killed it by then

	var ready struct{ Connect string }
	require.NoError(t, json.NewDecoder(bufio.NewReader(stdout)).Decode(&ready))
	conn, _, err := zk.Connect([]string{ready.Connect}, 30*time.Second, zk.WithLogger(log.New(io.Discard, "", 0)))
	require.NoError(t, err)
	t.Cleanup(conn.Close)
	return conn
}

func TestProgramWrittenAgainstTheReleasePasses(t *testing.T) { forEachRelease(t, programPasses) }

// programPasses runs the sample's own command, which also replays its saved plans.
func programPasses(t *testing.T, r *release) {
	if i := slices.Index(releases, r); i > 0 && i < len(releases)-2 {
		longOnly(t, "each release adds two builds and several hunts")
	}
	dir := r.copyOfSample(t, "program")
	if r.pytest {
		pytestPasses(t, r, dir)
		return
	}
	require.NoError(t, execute(dir, "go", "mod", "edit", "-replace", modulePath+"="+currentTree))
	require.NoError(t, execute(dir, "go", "mod", "tidy"))
	if os.Getenv("LONG_TESTS") == "" { // go tool ignores the compiler flags in GOFLAGS, so it would compile the same tool again
		require.NoError(t, execute(dir, "sed", "-i.orig", "s/go tool zoobreak/go run tool/", "cmd"))
	}
	command := r.script(os.Getenv("PATH"), "cmd")
	if r.processes {
		needProcesses(t)
		command = offline(command...)
	}
	require.NoError(t, execute(dir, command[0], command[1:]...))
}

// script returns the command that runs a script of the release's samples.
func (r *release) script(path, name string) []string {
	return slices.Concat([]string{"env", "PATH=" + path}, r.env(), []string{"bash", name})
}

// pytestPasses runs a suite with this checkout's Python package and command, as the wheel would install them.
func pytestPasses(t *testing.T, r *release, dir string) {
	need(t, "python3-pytest and python3-kazoo", `/usr/bin/python3 -c "import pytest, kazoo"`)
	// The simulated pytest gets none of our variables, so it must find the plugin in the suite's folder.
	require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join(currentTree, "cmd/zoobreak/packages/python"))))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "conftest.py"), []byte(`pytest_plugins = ["zoobreak.pytest_plugin"]`), 0o666))
	command := offline(r.script(filepath.Dir(binary)+":"+os.Getenv("PATH"), "cmd")...)
	require.NoError(t, execute(dir, command[0], command[1:]...))
}
