package contract

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
)

// The pauses between two attempts to connect. Each is drawn from the upper half of a limit that doubles with each round of failures.
const (
	firstPause = 50 * time.Millisecond
	lastPause  = time.Second
)

// The pauses between two probes for a server with a quorum, which double too, and how long a probe may take.
const (
	firstProbe = 100 * time.Millisecond
	lastProbe  = time.Minute
	probeTime  = time.Second
)

// phase is what a client's next dial would be.
type phase uint8

const (
	pausing    phase = iota // an attempt to connect
	connecting              // an error: an attempt is in progress
	connected               // an error too
	probing                 // a probe, from a read-only server
)

// dials is the model of when a client dials, and which server.
type dials struct {
	phase   phase
	since   moment // the phase began, or its last step
	servers int    // 0 before the first dial
	recent  []int  // the servers of the current round, the latest last
	failed  int    // attempts to connect since the last that succeeded
	probes  int    // since then
	probe   probe  // the last one
}

// probe is one connection that asks a server whether it has a quorum.
type probe struct {
	server int
	open   bool
	found  bool   // the server has one, and the client has not dialed it since
	owed   string // what the client must do at once; "" if nothing
	owedAt moment
}

func (d *dials) probeEvent(now moment, op *history.Op) {
	switch p := &d.probe; {
	case op.Name == history.ProbeOpened:
		p.owed, p.owedAt = "ask the server whether it is read-only", now
	case op.Name == history.ProbeAsked && op.Text == "isro":
		p.owed = ""
	case op.Name == history.ProbeAnswered && strings.HasPrefix(op.Text, "rw"):
		p.found, d.since = true, now
	case op.Name == history.ProbeEnded && d.phase == probing:
		p.open, d.since = false, now
	case op.Name == history.ProbeEnded:
		p.open, p.owed = false, ""
	}
}

func (d *dials) attached(now moment, readOnly bool) {
	if d.phase, d.since, d.failed, d.probes = connected, now, 0, 0; readOnly {
		d.phase = probing
	}
}

func (d *dials) ended(now moment) {
	if d.phase, d.since = pausing, now; d.probe.open {
		d.probe.owed, d.probe.owedAt = "close its probe", now
	}
}

// doubled returns a pause after it has doubled so many times.
func doubled(first, last time.Duration, times int) time.Duration {
	return min(first<<min(times, 20), last)
}

// window returns the earliest and latest time of the next dial, counted from since.
func (d *dials) window() (least, most time.Duration) {
	switch {
	case d.servers == 0, d.probe.found:
		return 0, 0
	case d.phase == pausing: // probes may count as failures
		return doubled(firstPause, lastPause, d.failed/d.servers) / 2, doubled(firstPause, lastPause, (d.failed+d.probes)/d.servers)
	case d.probes == 0:
		return firstProbe, firstProbe
	case d.probe.open:
		return probeTime, probeTime
	}
	pause := doubled(firstProbe, lastProbe, d.probes-1)
	return pause, pause
}

// checkDialIsDue finds a dial that is missing, and an attempt to connect that is not given up.
func (m *replica) checkDialIsDue() {
	d := &m.dials
	switch _, most := d.window(); {
	case d.probe.owed != "" && m.overdue(d.probe.owedAt.at, 0):
		m.find(Dials, "probe", d.probe.owedAt.seq, "it had to %s at %s, and has not", d.probe.owed, d.probe.owedAt.at)
	case m.over() || d.phase == connected:
	case d.phase == connecting:
		if limit := max(m.timeout, m.Timeout) / 3; m.overdue(d.since.at, limit) {
			m.find(Dials, "attempt is not given up", d.since.seq, "its attempt to connect has made no progress since %s; the limit is %s", d.since.at, limit)
		}
	case m.overdue(d.since.at, most):
		m.find(Dials, "late", d.since.seq, "it has not dialed since %s; after %d failed attempts and %d probes the longest pause is %s", d.since.at, d.failed, d.probes, most)
	}
}

func (m *replica) dialed(server, of int) {
	m.r.Examined(1)
	d := &m.dials
	least, _ := d.window()
	pause := m.now.at.Sub(d.since.at)
	switch {
	case m.over() || d.phase == connecting || d.phase == connected || d.probe.open:
		m.find(Dials, "needless", d.since.seq, "it dialed server %d, although it has a connection or has ended", server)
	case d.probe.found && server != d.probe.server:
		m.find(Dials, "out of turn", d.since.seq, "it found a quorum at server %d, and dialed server %d", d.probe.server, server)
	case d.probe.found:
		d.recent = nil
	case slices.Contains(d.recent, server):
		m.find(Dials, "out of turn", d.since.seq, "it dialed server %d after %v, before it had tried all %d", server, d.recent, of)
	case pause < least-time.Millisecond && !m.mistimed.Touches(d.since.at, m.now.at):
		m.find(Dials, "early", d.since.seq, "it dialed after %s; after %d failed attempts and %d probes the shortest pause is %s", pause, d.failed, d.probes, least)
	}
	d.recent = append(d.recent, server)
	d.since, d.servers, d.recent = m.now, of, d.recent[max(len(d.recent)-of+1, 0):]
	if d.phase == probing {
		d.probes, d.probe = d.probes+1, probe{server: server, open: true}
	} else {
		d.phase, d.failed, d.probe = connecting, d.failed+1, probe{}
	}
}
