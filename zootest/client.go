package zootest

import (
	"os"
	"strings"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/goclient"
	"github.com/zoobreak/zoobreak/sim/host/gotest"
)

// This file is the test as one client, in a process of its own inside the simulation. processes.go starts it.

// isClient is decided before a test can change its environment. A program that the client starts must not inherit it.
var isClient = func() bool {
	defer os.Unsetenv(goclient.Env)
	return os.Getenv(goclient.Env) != ""
}()

// client watches the test in such a process, and passes on what a worker would see by itself.
type client struct {
	link *goclient.Link

	mu sync.Mutex // guards the rest
	*assertions
	toldRace int // how much of the race detector's log
}

// beClient does not return: the simulator ends the process with the run.
func (h *goTest) beClient() {
	if err := enterHuntDir(); err != nil {
		h.t.Fatal("zootest: ", err)
	}
	h.watchRecords()
	c := &client{link: goclient.Open(), assertions: watch(h.t)}
	c.link.BeforeRequest = c.report
	late := c.watchLog()
	takeDropped()
	cleanups := gotest.Begin(true)
	c.link.Tell(goclient.Message{Ready: true, Failed: c.earlyFailure()})
	greeting := (<-c.link.Orders()).Greeting
	p := guest.StartOwn(c.link, *greeting, h.plannedOps(greeting), h.program, c.report, late)
	for o := range c.link.Orders() {
		c.report()
		switch {
		case o.Stop:
			p.Stop()
		case o.CleanUp > 0:
			cleanups.Finish(o.CleanUp)
			c.report()
			c.link.Tell(goclient.Message{CleanedUp: true})
		case o.Census:
			c.link.Tell(goclient.Message{Census: p.Census()})
		}
	}
}

// earlyFailure returns the failure of the code before Hunt, or nil. Each incarnation executes that code, so it is part of the run.
func (c *client) earlyFailure() *goclient.Log {
	if !c.failedEarly || !c.t.Failed() && os.Getenv(failedAboveEnv) != "" {
		return nil
	}
	return &goclient.Log{Text: c.earlyLog}
}

// watchLog reports a failure in the instant in which it is logged, because the process may be killed in the next.
// One without a line, such as that of t.Fail, waits for the program's next declaration, or for a tick.
// It also reports the ticks that are late, as they are while a goroutine keeps the processor.
func (c *client) watchLog() (lateTicks <-chan struct{}) {
	const tick, tolerance = time.Second, time.Millisecond
	logged, late := make(chan struct{}, 1), make(chan struct{})
	signal := func(to chan struct{}) {
		select {
		case to <- struct{}{}:
		default:
		}
	}
	_ = gotest.OnLog(c.t, c.lineage, func() { signal(logged) }) // without that hook the ticks find all failures
	go func() {
		for ticks := time.Tick(tick); ; c.report() {
			select {
			case <-logged:
			case due := <-ticks:
				if time.Since(due) > tolerance {
					signal(late)
				}
			}
		}
	}()
	return late
}

// report tells the simulator what has happened to the test since the last call.
func (c *client) report() {
	c.mu.Lock()
	defer c.mu.Unlock()
	var end history.End
	c.warnOfPrograms(&end)
	for _, w := range end.Warnings {
		c.link.Tell(goclient.Message{Warning: &w})
	}
	if f := recording.misuse.Swap(nil); f != nil {
		c.link.Tell(goclient.Message{Refused: &history.SetupError{Kind: guest.Misused, Cause: "cannot go on: " + f.Message}})
	}
	c.reportRace()
	log := c.readLog()[c.polled:]
	switch failure, failed := c.takeFailure(); {
	case failed || c.opaque && c.t.Failed():
		c.link.Tell(goclient.Message{Failed: &goclient.Log{Text: failure}})
	case log != "":
		for line := range strings.Lines(log) {
			c.link.Print(strings.TrimSpace(line))
		}
	}
}

func (c *client) reportRace() {
	if !gotest.Raced() {
		return
	}
	if log, _ := os.ReadFile(c.raceLog); len(log) > c.toldRace { // the detector creates it with its first report
		c.link.Tell(goclient.Message{Raced: string(log[c.toldRace:])})
		c.toldRace = len(log)
	}
}

// failuresOfClients is assertions.monitor for a run whose clients were processes.
func failuresOfClients(log *history.Log) *outcome.Finding {
	race := raceFinding(log.RaceLog)
	if len(log.FailedLogs) == 0 {
		return race
	}
	var each []outcome.Finding
	for _, text := range log.FailedLogs {
		each = append(each, oneFailure(text))
	}
	return withFailures(strings.Join(log.FailedLogs, ""), each, race)
}
