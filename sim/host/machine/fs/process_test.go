//go:build linux && (amd64 || arm64)

package fs_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/host/machine"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// This runs TestFilesAgreeWithLinux as a simulated real process, whose kernel is then the front end for system calls.
func TestRealProcessesAgreeToo(t *testing.T) {
	realproc.Need(t)
	self, err := os.Executable()
	require.NoError(t, err)
	args := []string{self, "-test.run=^TestFilesAgreeWithLinux$", "-rapid.nofailfile", "-rapid.shrinktime=0", fmt.Sprint("-rapid.checks=", slowtest.Size(30, 2000))}
	p, err := program.Template{Args: args, Env: []string{"TMPDIR=/simdisk"}}.For(nil)
	require.NoError(t, err)
	var lines []string
	k := kernel.New()
	g := trap.New(trap.Config{
		Program: p, HostName: "client1", Date: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC),
		Machine: machine.Config{
			Kernel: k, Host: simnet.New(k, simnet.Latency{Min: time.Millisecond, Max: time.Millisecond}).AddHost("10.0.1.1"), Disk: fs.New(fs.Config{}),
			Record: record.Config{Log: &history.Log{}, Client: 1, Name: "A", Echo: func(l string) { lines = append(lines, l) }},
		},
		Limit: func(history.Limit) bool { return false },
		Abort: func(l history.Limit) { t.Errorf("%+v", l); k.Stop() },
	})
	defer g.Close()
	g.Start()
	require.NoError(t, k.Run(clock.Instant(time.Hour)))
	if len(lines) == 0 || lines[len(lines)-1] != "PASS" {
		t.Fatal(strings.Join(lines, "\n"))
	}
}
