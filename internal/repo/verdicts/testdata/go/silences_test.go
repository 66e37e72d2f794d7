package puppet

import (
	"errors"
	"fmt"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/internal/repo/verdicts"
)

// routine is the state of the work that can fall silent, and of what only looks like that.
type routine struct {
	silence     verdicts.Kind // the one that it is to commit
	silentSince time.Duration // 0 until it has
	kept        string        // the node of the lock that it never releases

	choreDue, moveDue, backoff time.Duration
	chores, turns              int // that have succeeded; only what it has repeated can stop
	served, refused            bool
	pulse                      string // that of the coordinator, when its node was found missing
}

func (c *puppet) fallSilent() { c.silentSince = c.p.Elapsed() }

func (c *puppet) isSilent(k verdicts.Kind) bool { return c.silence == k && c.silentSince > 0 }

// reportSilence needs a run that has gone on for a while since, and in which the servers have come back.
func (c *puppet) reportSilence() {
	if now := c.p.Elapsed(); c.silentSince > 0 && !c.p.Running() && c.heard-c.silentSince > 3*time.Second && now-c.heard < 5*time.Second {
		c.report(c.silence.Done())
	}
}

func (c *puppet) doChore() error {
	hasEnded := c.isSilent(verdicts.LoopEnds) || c.isSilent(verdicts.NeverReturns) || c.isSilent(verdicts.FallsSilent)
	if c.Chore == verdicts.NoChore || c.p.Index() != 1 || hasEnded || c.p.Elapsed() < c.choreDue {
		return nil
	}
	look := func() error {
		_, _, err := c.conn.Exists("/chore")
		return err
	}
	var err error
	if c.Chore == verdicts.Attempted {
		err = c.p.Attempt("chore", look)
	} else {
		err = look()
	}
	switch {
	case err == nil:
		c.backoff, c.chores = 0, c.chores+1
	case c.silence == verdicts.LoopEnds && c.chores >= 2:
		c.fallSilent()
	case c.BacksOff:
		c.backoff = min(2*c.backoff+2*time.Second, 20*time.Second)
		c.choreDue = c.p.Elapsed() + c.backoff
	}
	return err
}

const requestGap = 50 * time.Millisecond

// serve passes on a second's load to the servers, once.
func (c *puppet) serve() error {
	for n := 0; c.Refuses && !c.served && n < 25; n++ {
		if _, _, err := c.conn.Exists("/stock"); err != nil {
			return err
		}
		time.Sleep(requestGap)
	}
	c.served = true
	return nil
}

// refuse logs an error for each request of the same load, once. It retries none.
func (c *puppet) refuse(err error) {
	if err == nil || !c.Refuses || !c.served || c.refused {
		return
	}
	c.refused = true
	for n := 0; n < 70 && c.p.Running(); n++ {
		c.p.Printf("ERROR request %d failed: %v", n, err)
		time.Sleep(requestGap)
	}
}

// join lets client 1 beat a pulse, and the others register only after a beat.
func (c *puppet) join() error {
	if c.p.Index() == 1 {
		_, err := c.conn.Set("/pulse", fmt.Append(nil, c.life, c.p.Elapsed()), -1)
		if errors.Is(err, zk.ErrNoNode) {
			return c.create("/pulse", nil, 0)
		}
		return err
	}
	exists, _, err := c.conn.Exists(c.member())
	if err != nil || exists {
		c.pulse = ""
		return err
	}
	data, _, err := c.conn.Get("/pulse")
	switch pulse := "at " + string(data); {
	case except(err, zk.ErrNoNode) != nil:
		return err
	case c.pulse == "":
		c.pulse = pulse
	case c.pulse != pulse:
		return c.create(c.member(), nil, zk.FlagEphemeral)
	}
	return nil
}

// move takes or leaves its seat every 7 s. All views are true at times in between, which keeps the runs short.
func (c *puppet) move() error {
	if c.p.Elapsed() < c.moveDue {
		return nil
	}
	c.moveDue = c.p.Elapsed() + 7*time.Second
	seat := fmt.Sprint("/seats/", c.p.Index())
	if err := c.conn.Delete(seat, -1); !errors.Is(err, zk.ErrNoNode) {
		return err
	}
	return c.create(seat, nil, 0)
}

// list declares who is seated.
func (c *puppet) list() error {
	err := c.move()
	if err == nil && c.silence == verdicts.Ghost && c.silentSince == 0 {
		err = c.haunt()
	}
	if err != nil {
		return err
	}
	names, _, err := c.conn.Children("/seats")
	if except(err, zk.ErrNoNode) != nil {
		return err
	}
	if c.isSilent(verdicts.Ghost) {
		names = append(names, c.ghost())
	}
	c.p.ViewChildren("/seats", names)
	return nil
}

func (c *puppet) ghost() string { return fmt.Sprint("ghost", c.p.Index()) }

func (c *puppet) haunt() error {
	err := c.create("/seats/"+c.ghost(), nil, 0)
	if err == nil {
		err = c.conn.Delete("/seats/"+c.ghost(), -1)
	}
	if err == nil {
		c.fallSilent()
	}
	return err
}

// keep lets go only of a lock that it has lost, and then keeps the next.
func (c *puppet) keep() error {
	exists, stat, err := c.conn.Exists(c.kept)
	if err == nil && (!exists || stat.EphemeralOwner != c.conn.SessionID()) {
		c.p.ReleasedAs(line)
		c.kept, c.silentSince, c.waiting = "", 0, false
	}
	return err
}
