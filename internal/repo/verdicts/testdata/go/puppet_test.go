// Package puppet is the puppet in Go. This file has its test, and the course of its life.
package puppet

import (
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/internal/repo/verdicts"
	"github.com/zoobreak/zoobreak/zootest"
)

func TestPuppet(t *testing.T) {
	var s verdicts.Script
	if err := json.Unmarshal([]byte(os.Getenv("PUPPET")), &s); err != nil {
		t.Fatal(err)
	}
	sharesNothing = s.SharesNothing
	if sharesNothing && !s.NoSetting && slices.Contains(os.Args, "-zoobreak.processes=false") {
		truthDir = "/nowhere" // this run only looks for shared memory, and is never reported
	}
	world := zootest.World{
		Servers: s.Servers, Clients: s.Clients, Moves: s.Has("moves"), DataLoss: s.Has("data-loss"),
		Pauses: s.Has("pauses"), Kills: s.Has("kills"), Clocks: s.Has("clocks"), Slowness: s.Has("slowness"),
	}
	zootest.Hunt(t, world, func(p *zootest.Process) {
		c := &puppet{Script: s, t: t, p: p, reached: map[string]bool{}, heard: p.Elapsed()}
		c.life = shared(p, &ownLives)[p.Index()].Add(1)
		c.act()
	}, options(s)...)
}

func options(s verdicts.Script) (all []zootest.Option) {
	add := func(on bool, o zootest.Option) {
		if on {
			all = append(all, o)
		}
	}
	// Without this setting, the witness also sees the first runs, which are never reported. One seed could not make up for that.
	add(!s.NoSetting, zootest.Setting("processes", strconv.FormatBool(s.SharesNothing)))
	add(s.SharesNothing, zootest.Accept("variable-not-shared", "only a puppet itself reads its lives"))
	add(s.Has("thorough"), zootest.Thorough())
	add(s.Has("threads"), zootest.SlowThreads())
	add(s.LongestOutage > 0, zootest.LongestOutage(seconds(s.LongestOutage)))
	add(s.Work == verdicts.Cache, zootest.Writes("/config"))
	add(s.Work == verdicts.Lock, zootest.Accept("ME-belief [limitation]", "any holder can lose its session"))
	add(s.AcceptsInvariant, zootest.Accept("always: allowed", "it must hide nothing else"))
	add(s.Invariant, zootest.Always("allowed", func(t *zootest.Tree) error {
		if t.Get("/").Exists() && t.Get("/forbidden").Exists() { // one that reads only missing nodes gets a warning
			return errors.New("the forbidden node exists")
		}
		return nil
	}))
	return all
}

func seconds(n int) time.Duration { return time.Duration(n) * time.Second }

type puppet struct {
	verdicts.Script
	conduct
	progress
	routine
	t *testing.T
	p *zootest.Process

	life             int32
	conn             *client
	opened, heard    time.Duration
	reached          map[string]bool
	turnsSinceOutage int
	gaveUp           bool
}

func (c *puppet) act() {
	c.declare()
	for c.p.Running() && !(c.Ending == verdicts.Early && c.isDone()) {
		err := c.turn()
		if err == nil {
			c.succeeded()
		} else {
			c.failed(err)
		}
		if c.gaveUp && c.GivesUp == verdicts.Returns {
			break
		}
		if c.silence == verdicts.Quits && c.p.Running() {
			c.close() // a puppet that is killed here has not returned, and starts again
			c.report(c.silence.Done())
			return
		}
		c.refuse(err)
		c.persist()
		c.rest()
	}
	c.end()
}

// rest is longer once the work is done, which keeps long runs cheap.
func (c *puppet) rest() {
	pause := time.Second
	if c.isDone() {
		pause = 2 * time.Second
	}
	select {
	case <-time.After(pause):
	case <-c.p.Context().Done():
	case <-c.wake:
		c.wake = nil
	}
}

// turn replaces a silent client, because the library survives neither a loss of data nor new addresses.
func (c *puppet) turn() (err error) {
	patience := seconds(c.Session + 3)
	if c.conn == nil || c.p.Elapsed()-max(c.heard, c.opened) >= patience || c.mayBeStranded() {
		c.close()
		c.opened, c.wake = c.p.Elapsed(), nil
		c.conn, err = connect(c.p, seconds(c.Session))
		if err != nil {
			return err
		}
	}
	defer time.AfterFunc(patience, c.conn.Close).Stop()
	return c.work()
}

// mayBeStranded is true sooner than a long session ends. A run need not last that long after its faults, and a client that
// still dials old addresses, or offers an old zxid, then has truly not recovered.
func (c *puppet) mayBeStranded() bool {
	isSilent := c.conn.State() != zk.StateHasSession && c.p.Elapsed()-max(c.heard, c.opened) >= 13*time.Second
	return isSilent && (c.Has("moves") || c.Has("data-loss"))
}

func (c *puppet) succeeded() {
	c.heard = c.p.Elapsed()
	if c.reached["in-outage"] {
		c.turnsSinceOutage++
	}
	c.reach("start", true)
	c.reach("reconnect", c.reached["error"])
	c.reach("after-outage", c.turnsSinceOutage > 0)
	c.reach("recovered", c.turnsSinceOutage > 3)
	c.reach("late", c.heard > 20*time.Second)
	c.reach("peer-left", c.peerLeft && c.p.Running())
}

func (c *puppet) failed(err error) {
	silence := c.p.Elapsed() - c.heard
	c.reach("error", true)
	c.reach("in-outage", silence > 30*time.Second)
	if c.GivesUp == verdicts.Never || c.p.Index() != 1 || c.gaveUp || silence < seconds(max(70, 4*c.Session)) {
		return
	}
	c.gaveUp = true
	c.report(verdicts.GaveUp)
	switch c.GivesUp {
	case verdicts.Reports:
		c.t.Error(err)
	case verdicts.Crashes:
		shared(c.p, &ownLives).endAll()
		panic(err)
	}
}

func (c *puppet) end() {
	c.desist()
	c.reportSilence()
	if c.conn != nil && c.conn.State() == zk.StateHasSession {
		timer := time.AfterFunc(2*time.Second, c.conn.Close)
		c.create("/goodbye", nil, 0)
		timer.Stop()
	}
	if c.Ending == verdicts.Lingers {
		time.Sleep(2 * time.Second)
	}
	c.reach("end", true)
	if c.Ending != verdicts.LeavesOpen || c.Work == verdicts.Lock || c.gaveUp { // or its node would keep the others waiting
		c.close()
	}
}

func (c *puppet) close() {
	if c.conn != nil {
		c.conn.Close()
	}
}
