//go:build amd64 || arm64

package socket_test

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/host/machine"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// playerVariable makes the test binary a program that plays the sequences in the file that it names.
const playerVariable = "ZOOBREAK_TEST_SEQUENCES"

func TestMain(m *testing.M) {
	name := os.Getenv(playerVariable)
	if name == "" {
		os.Exit(m.Run())
	}
	var sequences []sequence
	b, err := os.ReadFile(name)
	if err == nil {
		err = json.Unmarshal(b, &sequences)
	}
	if err != nil {
		panic(err)
	}
	for _, q := range sequences {
		for _, line := range play(q, linux{pause: 50 * time.Millisecond}, nextPorts()) {
			fmt.Println(line)
		}
		fmt.Println(endOfSequence)
	}
}

const endOfSequence = "end of the sequence"

// The same sequences, as system calls of a real process on a simulated host. That is slower, so it plays fewer.
func TestARealProcessAgreesWithLinux(t *testing.T) {
	realproc.Need(t)
	if !inOwnNetwork(t) {
		return
	}
	t.Chdir(t.TempDir())
	checks, _ := strconv.Atoi(flag.Lookup("rapid.checks").Value.String())
	var sequences []sequence
	for _, kind := range kinds {
		draw := rapid.Custom(func(t *rapid.T) sequence { return drawSequence(t, kind.unix, kind.typ) })
		for seed := range max(checks/50, 10) {
			sequences = append(sequences, draw.Example(seed))
		}
	}
	results := playInProcess(t, sequences)
	require.Len(t, results, len(sequences))
	for i, q := range sequences {
		requireLikeLinux(t, q, results[i])
	}
}

func playInProcess(t *testing.T, sequences []sequence) (results [][]string) {
	self, err := os.Executable()
	require.NoError(t, err)
	p, err := program.Template{Args: []string{self}, Dir: program.DiskDir, Env: []string{playerVariable + "=sequences.json"}}.For(nil)
	require.NoError(t, err)
	input, err := json.Marshal(sequences)
	require.NoError(t, err)
	disk := fs.New(fs.Config{})
	disk.WriteFile("sequences.json", input, 0o644)

	var lines []string
	collect := func(line string) {
		if lines = append(lines, line); line == endOfSequence {
			results, lines = append(results, lines[:len(lines)-1]), nil
		}
	}
	w := newWorld()
	g := trap.New(trap.Config{
		Program: p, HostName: "player", Date: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC),
		Machine: machine.Config{
			Kernel: w.k, Host: w.net.AddHost(hostAddress), Disk: disk,
			Record:  record.Config{Log: new(history.Log), Client: 1, Name: "player", Echo: collect},
			Sockets: socket.Config{Tap: func(net.Port) socket.Tap { return nil }},
		},
		Limit: func(l history.Limit) bool { t.Errorf("%+v", l); return false },
		Abort: func(l history.Limit) { t.Errorf("%+v", l); w.k.Stop() },
	})
	defer g.Close()
	g.Start()
	w.pass(1000 * time.Hour)
	require.Empty(t, lines, strings.Join(lines, "\n"))
	return results
}
