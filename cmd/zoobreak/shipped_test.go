package main_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// buildShipped builds testdata/shipped into a directory, as the program "worker".
func buildShipped(t *testing.T, dir string, flags ...string) {
	args := slices.Concat([]string{"build", "-o", filepath.Join(dir, "worker")}, flags, []string{"./testdata/shipped"})
	out, err := exec.Command("go", args...).CombinedOutput()
	require.NoError(t, err, "%s", out)
}

// silentServer pauses one server of ZooKeeper, and breaks the connections of the workers until one of them dials it.
func silentServer(worker func(n int) string) string {
	script := "faults:\n  script:\n    - at 1s pause server 1 for 12s\n"
	for _, at := range []string{"4s", "5s", "6s"} {
		for n := 1; n <= 3; n++ {
			script += fmt.Sprintf("    - at %s reset %s\n", at, worker(n))
		}
	}
	return script
}

func TestAStrippedBinaryGetsTheNamesOfItsLibrarysDefects(t *testing.T) {
	slowtest.EndToEnd(t)
	const file = "zookeeper: 3\nduration: 14s\nsession: 4s\nroles: [{name: worker, count: 3, command: ./worker, server: %t}]\n%s"
	dir, zoobreak := programsIn(t, map[string]string{
		"clients.yaml": fmt.Sprintf(file, false, silentServer(func(n int) string { return fmt.Sprint("client ", n) })),
		"servers.yaml": fmt.Sprintf(file, true, silentServer(func(n int) string { return fmt.Sprint("server ", n+3, " as client") })),
	})
	buildShipped(t, dir, "-ldflags=-s -w", "-trimpath")
	for _, name := range []string{"clients.yaml", "servers.yaml"} {
		hunt := []string{"hunt", name, "--workers", "1", "--seeds", "2", "--shrink", "0", "--strict"}
		r := zoobreak(hunt...)
		assert.Equal(t, 1, r.code, r.out+r.err)
		assert.Contains(t, r.out, "go-zookeeper/slow-handshake", name)
		r = zoobreak(append(hunt, "--accept", "go-zookeeper/slow-handshake")...)
		assert.Zero(t, r.code, r.out+r.err)
	}
}
