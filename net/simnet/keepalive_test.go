package simnet_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net/simnet"
)

const sec = 1000 * ms

// probeUntil runs the world, and probes the client's connection whenever that is due.
func (w *world) probeUntil(end clock.Instant, k simnet.KeepAlive) {
	for w.k.Now() < end {
		w.pass(min(w.client.h.Probe(w.client.conn, k), end) - w.k.Now())
	}
}

func (w *world) reboot() {
	w.server.h.PowerOff()
	w.server.h.Run(w.server)
}

func TestKeepAlive(t *testing.T) {
	t.Parallel()
	const reset, timedOut = "closed connection reset by peer", "closed connection timed out"
	on := simnet.KeepAlive{Enable: true, Idle: 10 * time.Second, Interval: 2 * time.Second, Count: 3}
	impatient := on
	impatient.UserTimeout = 5 * time.Second
	block := func(w *world) { w.net.Block(w.server.h, w.client.h, new(int)) }
	for name, c := range map[string]struct {
		options        simnet.KeepAlive
		fault          func(w *world)
		client, server string // what ends the connection there
		at             clock.Instant
	}{
		"a rebooted peer resets":    {on, (*world).reboot, reset, "", 10 * sec},
		"nothing is sent while off": {simnet.KeepAlive{}, (*world).reboot, "", "", 0},
		"no power":                  {on, func(w *world) { w.server.h.PowerOff() }, timedOut, "", 16 * sec},
		"half open":                 {on, func(w *world) { w.net.HalfOpen(w.client.h, w.server.h) }, timedOut, "", 16 * sec},
		"the answers are blocked":   {on, block, timedOut, reset, 16 * sec},
		"power returns between probes": {on, func(w *world) {
			w.server.h.PowerOff()
			w.probeUntil(11*sec, on)
			w.server.h.Run(w.server)
		}, reset, "", 12 * sec},
		"an answer restarts the count": {on, func(w *world) {
			mattered := new(int)
			w.net.Block(w.client.h, w.server.h, mattered)
			w.probeUntil(13*sec, on)
			w.net.Unblock(w.client.h, w.server.h, mattered)
			w.probeUntil(15*sec, on)
			w.server.h.PowerOff()
		}, timedOut, "", 30 * sec},
		"data restarts the idle time": {on, func(w *world) {
			w.probeUntil(7*sec, on)
			w.say(w.server, "x")
			w.probeUntil(8*sec, on)
			w.reboot()
		}, reset, "", 17 * sec},
		"a close is not a reset":       {on, func(w *world) { w.server.h.Close(w.server.conn) }, "closed <nil>", "", 0},
		"unacknowledged data waits":    {on, func(w *world) { block(w); w.say(w.client, "x") }, "", "", 0},
		"user timeout of data":         {impatient, func(w *world) { block(w); w.say(w.client, "x") }, timedOut, reset, 5 * sec},
		"user timeout overrides count": {impatient, block, timedOut, reset, 12 * sec},
		"a closed window is probed": {simnet.KeepAlive{}, func(w *world) {
			w.server.h.Pause(w.server.conn)
			w.say(w.client, strings.Repeat("x", 1<<20))
			w.probeUntil(5*sec, simnet.KeepAlive{})
			w.reboot()
		}, reset, "", 6400 * ms},
	} {
		t.Run(name, func(t *testing.T) {
			w := build(1)
			w.connect()
			c.fault(w)
			w.probeUntil(600*sec, c.options)
			require.Equal(t, c.client, strings.Join(w.client.seen[1:], ""))
			require.Equal(t, c.server, strings.Join(w.server.seen[1:], ""))
			require.InDelta(t, float64(c.at), float64(w.client.last), float64(50*ms))
		})
	}
}

func TestAnsweredProbesLeaveNoTrace(t *testing.T) {
	t.Parallel()
	w := build(1)
	w.connect()
	digest := w.k.Digest()
	w.probeUntil(600*sec, simnet.KeepAlive{Enable: true, Idle: time.Second, Interval: time.Second, Count: 1})
	require.Equal(t, digest, w.k.Digest())
}
