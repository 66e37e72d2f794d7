package sim_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// impatient is a server that exits at each start until its database is back.
type impatient struct {
	sim.Guest
	machine      *sim.GuestServer
	databaseIsUp bool
	alive        bool
}

func (g *impatient) Alive() bool { return g.alive }
func (g *impatient) Kill()       { g.alive = false }

func (g *impatient) Restart() {
	g.alive = true
	if !g.databaseIsUp {
		g.machine.Exited()
	}
}

func TestTheLastRestartWaitsForOtherServers(t *testing.T) {
	// It starts the server between an exit and the restart for that exit.
	powerLoss := fault.Clause{Kind: fault.PowerLoss, Who: fault.Server(1), At: clock.Span(200 * time.Millisecond), For: clock.Span(300 * time.Millisecond)}
	for name, c := range map[string]struct {
		faults []fault.Clause
		healed time.Duration
	}{
		"it was given up during the faults": {nil, 10 * time.Second},
		"an earlier restart is pending":     {[]fault.Clause{powerLoss}, 2 * time.Second},
	} {
		w := sim.New(sim.Config{})
		pass := func(d time.Duration) { require.NoError(t, w.Kernel.Run(w.Kernel.Now().Add(d))) }
		g := &impatient{machine: w.AddGuestServer()}
		g.machine.Lodge(g, nil)
		w.Arm(c.faults)
		g.Restart()
		pass(c.healed)
		w.Heal()
		w.ResumeRestarts(time.Minute)
		pass(30 * time.Second)
		require.False(t, g.alive, name)

		g.databaseIsUp = true
		pass(time.Minute)
		require.True(t, g.alive, name)
	}
}
