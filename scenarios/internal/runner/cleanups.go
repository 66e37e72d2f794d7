package runner

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/gotest"
)

// cleanupPatience is the least time that one cleanup gets, and that the servers get to return before theirs.
const cleanupPatience = time.Minute

// cleanUpClients runs what the clients gave to t.Cleanup. The servers are still up, and the census has not been taken,
// so that what a cleanup closes is no leak.
func (w *world) cleanUpClients() error {
	if w.scenario.GuestChecks.Patience > 0 && slices.ContainsFunc(w.guests, (*guestClient).Alive) {
		w.cleanups = nil // a cleanup could release a stuck program, and so hide that finding
		return nil
	}
	if err := w.deployment.CleanUpGoClients(w.patienceForCleanup()); err != nil {
		return err
	}
	return w.runCleanups(w.cleanups.Next(false), false)
}

// cleanUpServers stops the servers that are Go functions if they have cleanups, and then runs those.
func (w *world) cleanUpServers() error {
	first := w.cleanups.Next(true)
	if first == nil {
		return nil
	}
	servers := slices.DeleteFunc(slices.Clone(w.guestServers), func(g guestServer) bool {
		_, inProcess := g.Guest.(*inProcessGuest)
		return !inProcess
	})
	for _, g := range servers {
		g.Stop()
	}
	returned := func() bool { return !slices.ContainsFunc(servers, guestServer.Alive) }
	if err := w.passUntil(returned, cleanupPatience); err != nil {
		return err
	}
	return w.runCleanups(first, true)
}

func (w *world) patienceForCleanup() time.Duration { return max(cleanupPatience, w.scenario.Settle) }

// runCleanups runs a cleanup and those that follow it, one at a time.
func (w *world) runCleanups(first *gotest.Cleanup, ofServers bool) error {
	patience := w.patienceForCleanup()
	for c := first; c != nil; c = w.cleanups.Next(ofServers) {
		w.learnVariables() // that of t.Setenv removes its variable
		w.cleanups.Start(c)
		if err := w.passUntil(c.Done, patience); err != nil {
			return err
		}
		if !c.Done() {
			c.Overdue(patience)
		}
	}
	return nil
}
