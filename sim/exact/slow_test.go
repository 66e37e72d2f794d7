//go:build zoobreak_exact

package exact_test

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

// A dispatcher sends jobs to a worker, and would give them to another one if its heartbeats stopped.
const (
	jobInterval  = 20 * time.Millisecond
	beatInterval = 200 * time.Millisecond
	beatTimeout  = time.Second
)

var beatsWhileWorking = zootest.Promise{ID: "worker-beats", Quote: "A worker that keeps finishing jobs keeps sending heartbeats.", Class: outcome.Bug}

// serveJobs serves one connection. With jobsFirst it has the bug: a heartbeat waits until the queue is empty.
func serveJobs(p *zootest.Process, conn net.Conn, jobsFirst bool) {
	jobs := make(chan struct{}, 1<<16)
	go func() {
		defer close(jobs)
		for lines := bufio.NewScanner(conn); lines.Scan(); {
			jobs <- struct{}{}
		}
	}()
	var lastBeat time.Time
	for {
		if time.Since(lastBeat) >= beatInterval && (!jobsFirst || len(jobs) == 0) {
			lastBeat = time.Now()
			fmt.Fprintln(conn, "beat", int64(p.Elapsed()))
		}
		select {
		case <-time.After(beatInterval):
		case _, open := <-jobs:
			if !open {
				return
			}
			fmt.Fprintln(conn, "done", int64(p.Elapsed()))
		}
	}
}

// dispatch uses one connection until it breaks. It goes by the worker's timestamps, so that it blames no delay of the network.
func dispatch(p *zootest.Process, conn net.Conn) {
	go func() {
		for err := error(nil); err == nil; time.Sleep(jobInterval) {
			_, err = fmt.Fprintln(conn, "job")
		}
	}()
	var lastBeat time.Duration
	overdue := map[time.Duration]bool{} // the instants at which it has worked instead; a pause explains one
	for lines := bufio.NewReader(conn); ; {
		line, err := lines.ReadString('\n')
		if err != nil {
			return
		}
		var word string
		var at time.Duration
		fmt.Sscan(line, &word, &at)
		if word == "beat" {
			lastBeat = at
			clear(overdue)
			beatsWhileWorking.Looked(p, "")
		} else if at > lastBeat+beatTimeout {
			overdue[at] = true
		}
		if len(overdue) > 2 {
			beatsWhileWorking.Looked(p, "the worker finishes jobs, but its heartbeat has timed out")
			return
		}
	}
}

func jobCluster(jobsFirst bool) zootest.Cluster {
	worker := func(p *zootest.Process) {
		l, _ := p.Listen("tcp", ":80")
		context.AfterFunc(p.Context(), func() { l.Close() })
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			context.AfterFunc(p.Context(), func() { conn.Close() })
			go serveJobs(p, conn, jobsFirst)
		}
	}
	dispatcher := func(p *zootest.Process) {
		for ; p.Running(); time.Sleep(100 * time.Millisecond) {
			if conn, err := p.Dial("tcp", "worker:80", time.Second); err == nil {
				context.AfterFunc(p.Context(), func() { conn.Close() })
				dispatch(p, conn)
				conn.Close()
			}
		}
	}
	return zootest.Cluster{
		Servers: []zootest.Role{{Name: "worker", Count: 1, Run: worker}},
		Clients: []zootest.Role{{Name: "dispatcher", Count: 1, Run: dispatcher}},
		Timeout: beatTimeout,
	}
}

func TestHeartbeatBehindABacklog(t *testing.T) {
	slowtest.ShortSeeds(t)
	checker, seeds := zootest.Judge(beatsWhileWorking.Checker()), zootest.Seeds(24)
	t.Run("naive", func(t *testing.T) {
		zootest.HuntCluster(t, jobCluster(true), checker, zootest.Expect("worker-beats: seen by a program"))
	})
	t.Run("naive without slowness", func(t *testing.T) {
		zootest.HuntCluster(t, jobCluster(true), checker, seeds, zootest.Without(fault.SlowCPU))
	})
	t.Run("correct", func(t *testing.T) { zootest.HuntCluster(t, jobCluster(false), checker, seeds) })
}

func TestSlowGuestsAreDeterministic(t *testing.T) {
	c := jobCluster(false)
	c.ClientSlowness, c.ClientKills = true, true
	s := c.Scenario()
	delayed := map[string]int{}
	for seed := uint64(1); seed <= 8; seed++ {
		out := run(t, s, s.Draw(seed))
		require.Empty(t, out.Findings(), seed)
		require.Equal(t, out.Digest, run(t, s, s.Draw(seed)).Digest, seed)
		for _, f := range out.Faults {
			delayed[f.Pattern] += f.Mattered
		}
	}
	require.Positive(t, delayed["slow-server"])
	require.Positive(t, delayed["slowness"])
}
