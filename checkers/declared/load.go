package declared

import (
	"fmt"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// burstTime is long enough for a client to read a thousand nodes again, one after the other.
const burstTime = time.Second

// sender follows the ZooKeeper requests of one client.
type sender struct {
	requests   int
	contends   bool // for a lock
	expired    bool // its last handshake was refused
	burst      int
	burstUntil clock.Instant
}

// countLoad sets the figures about ZooKeeper's load.
func countLoad(log *history.Log, n *recorded.Recipes) {
	senders, sessions := map[int]*sender{}, map[wire.SessionID]bool{}
	for i := range log.Ops {
		op := &log.Ops[i]
		s := senders[op.Client]
		if s == nil {
			s = &sender{}
			senders[op.Client] = s
		}
		switch {
		case op.Kind == history.Acquire:
			s.contends = true
		case op.Kind != history.Wire:
		case op.Name != history.Handshake:
			s.requests++
			if op.CallAt < s.burstUntil {
				s.burst++
				n.Burst = max(n.Burst, s.burst)
			}
		case op.Status == history.Fail:
			s.expired = true
		case op.Status == history.OK && op.Detail != nil && op.Detail.TimeoutMillis > 0: // only guests record the timeout
			if s.expired || sessions[op.Session] {
				s.burst, s.burstUntil = 0, op.ReturnAt.Add(burstTime)
			}
			s.expired, sessions[op.Session] = false, true
		}
	}
	for _, s := range senders { //tidy:order-free a sum
		if s.contends {
			n.Requests += s.requests
		}
	}
}

// describeLoad returns a sentence, or "" if there is no figure.
func describeLoad(n *recorded.Recipes) string {
	var parts []string
	if n.Requests > 0 && n.Acquisitions > 0 {
		parts = append(parts, fmt.Sprintf("%.1f per acquisition", float64(n.Requests)/float64(n.Acquisitions)))
	}
	if n.Burst > 0 {
		parts = append(parts, fmt.Sprintf("at most %d from one client in the second after a reconnect", n.Burst))
	}
	if len(parts) == 0 {
		return ""
	}
	return "ZooKeeper requests: " + strings.Join(parts, "; ") + "."
}
