package scenarios

import (
	"fmt"
	"math"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk/simdisk"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/net/simnet"
)

// Knobs are settings of the world and the servers that are always within what they must
// bear, and make rare windows common: a window of the network that fills, a connection that
// is given up within a run, sectors that a small write crosses, a snapshot after every
// write. Zero is the usual setting.
type Knobs struct {
	Window         int        `json:"window,omitempty"`           // bytes of one direction of a connection that may wait
	Retransmission clock.Span `json:"retransmission,omitempty"`   // until a sender without an answer gives up
	Connect        clock.Span `json:"connect,omitempty"`          // until a dial without an answer does
	Sector         int        `json:"sector,omitempty"`           // bytes that a disk writes whole or not at all
	Append         clock.Span `json:"append,omitempty"`           // the longest that an append takes
	SnapshotEvery  int        `json:"snapshot_every,omitempty"`   // transactions between two snapshots of a server
	CommitLog      int        `json:"commit_log,omitempty"`       // committed transactions that a leader keeps for learners
	FirstCounter   uint32     `json:"first_counter,omitempty"`    // of an epoch's zxids: near 2^32 an epoch is short
	FirstSequence  int32      `json:"first_sequence,omitempty"`   // of a node's sequential children: near 2^31 their numbers become negative
	FirstVersion   int32      `json:"first_version,omitempty"`    // of a node's data: below -2 it soon is -1, which matches any
	ContainerCheck clock.Span `json:"container_check,omitempty"`  // between looks for empty containers, which are removed; usually nobody looks
	SendChunk      int        `json:"send_chunk,omitempty"`       // bytes of history that a learner is sent at a time
	SendAhead      int        `json:"send_ahead,omitempty"`       // bytes that a client is sent before it has to take them
	MaxFrame       int        `json:"max_frame,omitempty"`        // bytes of a request: jute.maxbuffer
	MaxSession     clock.Span `json:"max_session,omitempty"`      // the longest session timeout that server 1 grants
	MaxSessionStep clock.Span `json:"max_session_step,omitempty"` // how much longer that of each further server is
	SnapshotBytes  int        `json:"snapshot_bytes,omitempty"`   // of transactions between two snapshots of a server
	RollBytes      int        `json:"roll_bytes,omitempty"`       // at which a log file is closed
	Outstanding    int        `json:"outstanding,omitempty"`      // unanswered requests at which a client is not read
	NeverUsed      clock.Span `json:"never_used,omitempty"`       // after which a container that never had a child is removed
	Turns          bool       `json:"turns,omitempty"`            // a server submits its saves at the end of a turn, as a real one does
	IllegalOneIn   int        `json:"illegal_one_in,omitempty"`   // steps of a conversation for each that an illegal message follows
	TCPBackoff     bool       `json:"tcp_backoff,omitempty"`      // what a fault has lost arrives with TCP's next retransmission, not when the fault ends
	NoZeroTails    bool       `json:"no_zero_tails,omitempty"`    // a power loss leaves a prefix of a guest's unsynced appends, and never zeros in their place

	UnorderedAppends bool `json:"unordered_appends,omitempty"` // a power loss may leave zeros in any unsynced append of a real process

	MinSession    clock.Span `json:"min_session,omitempty"`    // the shortest session timeout that the servers grant
	HostNames     bool       `json:"host_names,omitempty"`     // the connect strings of guests have names in place of addresses
	StockWarnings bool       `json:"stock_warnings,omitempty"` // what a stock server of ZooKeeper would refuse gets a warning, and so do costly habits of clients
}

// drawKnobs leaves each knob alone in two of three plans (swarm testing), and else turns it
// to a value that something in the servers compares with, or to one beside it.
func drawKnobs(key rng.Key, session time.Duration) (k Knobs) {
	beside := func(name string, limits ...int64) int64 {
		key := key.Of(name)
		if !key.Chance(1, 3) {
			return 0
		}
		n := limits[key.Of("limit").Below(uint64(len(limits)))]
		return max(1, n+key.Of("beside").Between(-1, 1))
	}
	ms := func(n int64) clock.Span { return clock.Span(time.Duration(n) * time.Millisecond) }
	k.Window = int(beside("window", 64, 1024, 16<<10))
	k.Retransmission = ms(beside("retransmission", 500, 2000, session.Milliseconds(), 3*session.Milliseconds()))
	k.Connect = ms(beside("connect", 100, 1000, session.Milliseconds()))
	k.Sector = int(beside("sector", 16, 64, 4096))
	k.Append = ms(beside("append", 1, 5))
	k.SnapshotEvery = int(beside("snapshot", 1, 5, 20, 200))
	k.CommitLog = int(beside("commit log", 1, 3, 10))
	k.SendChunk = int(beside("send chunk", 1, 100, 4096))
	k.SendAhead = int(beside("send ahead", 1, 100, 1024))
	return k
}

// drawShortEpochs makes epochs of a few zxids in half of all plans.
func (k *Knobs) drawShortEpochs(key rng.Key) {
	if key.Chance(1, 2) {
		k.FirstCounter = -uint32(key.Of("length").Between(40, 160))
	}
}

// drawOldNodes draws sequence numbers and versions that are about to overflow, and containers that are removed soon, each
// in a third of all plans. A version reaches -1, as it would after years, and then 0 again. That is at least eight changes
// after the first 0, so that few clients still write with that one; see allowForReusedVersion.
func (k *Knobs) drawOldNodes(key rng.Key) {
	if key.Of("sequence").Chance(1, 3) {
		k.FirstSequence = math.MaxInt32 - 1 - int32(key.Of("children").Below(20))
	}
	if key.Of("version").Chance(1, 3) {
		k.FirstVersion = -9 - int32(key.Of("changes").Below(12))
	}
	if key.Of("containers").Chance(1, 3) {
		k.ContainerCheck = clock.Span(time.Duration(key.Of("check").Between(100, 2000)) * time.Millisecond)
	}
}

// The ranges in which knobs make sense.
const (
	mostWindow   = 1 << 30
	mostSector   = 1 << 20
	mostSnapshot = 1 << 30
)

// LeastFrame is the least Knobs.MaxFrame.
const LeastFrame = 1 << 10

func (k Knobs) validate() error {
	for _, x := range []struct {
		name  string
		value int
		most  int
	}{{"window", k.Window, mostWindow}, {"sector", k.Sector, mostSector}, {"snapshot_every", k.SnapshotEvery, mostSnapshot}, {"commit_log", k.CommitLog, mostSnapshot}, {"send_chunk", k.SendChunk, mostWindow}, {"send_ahead", k.SendAhead, mostWindow}} {
		if x.value < 0 || x.value > x.most {
			return fmt.Errorf("knobs: %s is %d; it must be 1 to %d, or be left out", x.name, x.value, x.most)
		}
	}
	for _, x := range []struct {
		name  string
		value int
	}{{"snapshot_bytes", k.SnapshotBytes}, {"roll_bytes", k.RollBytes}, {"outstanding", k.Outstanding}, {"illegal_one_in", k.IllegalOneIn}} {
		if x.value != 0 && (x.value < 2 || x.value > mostWindow) {
			return fmt.Errorf("knobs: %s is %d; it must be 2 to %d, or be left out", x.name, x.value, mostWindow)
		}
	}
	if k.MaxFrame != 0 && (k.MaxFrame < LeastFrame || k.MaxFrame > maxFrame) {
		return fmt.Errorf("knobs: max_frame is %d; it must be %d to %d, or be left out", k.MaxFrame, LeastFrame, maxFrame)
	}
	if k.FirstSequence < 0 || k.FirstSequence == math.MaxInt32 {
		return fmt.Errorf("knobs: first_sequence is %d; it must be 1 to %d, or be left out", k.FirstSequence, math.MaxInt32-1)
	}
	for _, x := range []struct {
		name         string
		value, least clock.Span
	}{
		{"retransmission", k.Retransmission, minTimeout}, {"connect", k.Connect, minTimeout}, {"append", k.Append, 0},
		{"container_check", k.ContainerCheck, minPeriod}, {"max_session", k.MaxSession, clock.Span(minSession)}, {"max_session_step", k.MaxSessionStep, 0},
		{"never_used", k.NeverUsed, clock.Span(time.Millisecond)}, {"min_session", k.MinSession, clock.Span(minSession)},
	} {
		if x.value != 0 && x.value < x.least {
			return fmt.Errorf("knobs: %s is %v; it must be at least %v, or be left out", x.name, x.value, x.least)
		}
		if x.value > MaxDuration {
			return fmt.Errorf("knobs: %s is %v; it must be at most %v", x.name, x.value, MaxDuration)
		}
	}
	if k.MaxSession != 0 && k.MinSession > k.MaxSession {
		return fmt.Errorf("knobs: min_session is %v, which is more than max_session, %v", k.MinSession, k.MaxSession)
	}
	return nil
}

// tcp is what the knobs say about connections.
func (k Knobs) tcp() simnet.TCP {
	return simnet.TCP{Window: k.Window, Retransmission: time.Duration(k.Retransmission), Connect: time.Duration(k.Connect)}
}

// append is how long an append takes.
func (k Knobs) append() simdisk.Latency { return simdisk.Latency{Max: time.Duration(k.Append)} }
