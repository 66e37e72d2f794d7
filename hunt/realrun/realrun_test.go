package realrun

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

type message struct {
	from    side
	text    string
	stopped bool // afterwards
}

func follow(t *testing.T, p protocol, all []message) {
	for i, m := range all {
		for _, b := range []byte(m.text) {
			p.see(m.from, []byte{b})
		}
		assert.Equal(t, m.stopped, p.stopped(), "after message %d", i)
	}
}

func TestSuspensionsOfAJVMNest(t *testing.T) {
	packet := func(flags, set, command, data byte) string {
		return string([]byte{0, 0, 0, 12, 0, 0, 0, 1, flags, set, command, data})
	}
	follow(t, &jdwp{}, []message{
		{fromIDE, "JDWP-Handshake", true}, {fromAgent, "JDWP-Handshake", true},
		{fromAgent, packet(0, 64, 100, 2), true}, {fromIDE, packet(0, 1, 8, 0), true},
		{fromIDE, packet(0, 1, 9, 0), true}, {fromIDE, packet(0, 1, 9, 0), false},
		{fromAgent, packet(0, 64, 100, 0), false}, {fromAgent, packet(0x80, 1, 8, 0), false},
		{fromAgent, packet(0, 64, 100, 1), true}, {fromIDE, packet(0, 11, 3, 0), false},
	})
}

func TestPythonRunsBetweenItsStops(t *testing.T) {
	framed := func(text string) string { return fmt.Sprintf("Content-Length: %d\r\n\r\n%s", len(text), text) }
	follow(t, &dap{}, []message{
		{fromIDE, framed(`{"type":"request","command":"attach"}`), true},
		{fromIDE, framed(`{"type":"request","command":"configurationDone"}`), false},
		{fromAgent, framed(`{"type":"event","event":"stopped"}`), true},
		{fromAgent, framed(`{"type":"response","command":"next"}`), true},
		{fromIDE, framed(`{"type":"request","command":"continue"}`), false},
	})
}

func TestTheAgentFollowsPythonsOwnOptions(t *testing.T) {
	for command, want := range map[string]int{"python a.py -u": 1, "python -u -X dev -m pytest": 4, "python -W": 2} {
		assert.Equal(t, want, pythonTarget(strings.Fields(command)), command)
	}
}

func TestFaultsInsideAProcessAreLeftOut(t *testing.T) {
	slowDisk := fault.Clause{Kind: fault.SlowDisk, Who: fault.Leader()}
	assert.Empty(t, lacks(slowDisk, false))
	assert.Equal(t, "the built-in servers", lacks(slowDisk, true))
	assert.Empty(t, lacks(fault.Clause{Kind: fault.Pause, Who: fault.It(), On: fault.OnAcquire}, true))
	assert.Equal(t, "a simulated process", lacks(fault.Clause{Kind: fault.ClockFreeze, Who: fault.It(), On: fault.OnAcquire}, false))
	assert.Equal(t, "a simulated process", lacks(fault.Clause{Kind: fault.Kill, Who: fault.Client(1), On: fault.OnDiskCall}, false))
	assert.Equal(t, "a simulated name server", lacks(fault.Clause{Kind: fault.Move, Who: fault.Leader()}, false))
}

func TestOnlyAnUnplannedSilenceDisturbsARun(t *testing.T) {
	disturbance := func(silence time.Duration, paused bool) string {
		r := &run{now: clock.Instant(silence)}
		b := bridge{process: &process{run: r, paused: paused}, greeted: true, timeout: 4 * time.Second}
		b.watchSilence()
		return r.disturbance
	}
	assert.Empty(t, disturbance(3*time.Second, false))
	assert.Empty(t, disturbance(4*time.Second, true))
	assert.Contains(t, disturbance(4*time.Second, false), "was silent")
}
