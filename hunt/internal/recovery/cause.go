package recovery

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Cause is what took a leader away.
type Cause string

// The causes, in the order in which they are listed.
const (
	Crash      Cause = "crash"       // its process ended, or its machine
	Disk       Cause = "disk"        // it ended itself, because its disk failed
	CutOff     Cause = "cut off"     // from all others, or from some
	Standstill Cause = "standstill"  // of its process, or of a part of it
	Slow       Cause = "slow"        // a link, a disk or a processor
	Clock      Cause = "clock"       // a machine's
	Several    Cause = "several"     // faults of different kinds, of which any may have been it
	Unprovoked Cause = "no fault on" // such as an epoch that had run out of zxids
)

// Causes lists them.
func Causes() []Cause {
	return []Cause{Crash, Disk, CutOff, Standstill, Slow, Clock, Several, Unprovoked}
}

var causes = map[fault.Kind]Cause{
	fault.Kill: Crash, fault.Restart: Crash, fault.PowerLoss: Crash, fault.Move: Crash, fault.Redeploy: Disk, fault.Restore: Disk,
	fault.Graceful: Crash, fault.Upgrade: Crash, fault.Rollback: Crash,
	fault.FailSync: Disk, fault.FailWrite: Disk, fault.Fill: Disk, fault.Wipe: Disk, fault.Rot: Disk,
	fault.Isolate: CutOff, fault.Cut: CutOff, fault.OneWay: CutOff, fault.Halves: CutOff, fault.Bridge: CutOff, fault.Ring: CutOff,
	fault.Scatter: CutOff, fault.Refuse: CutOff, fault.HalfOpen: CutOff, fault.Reset: CutOff,
	fault.Pause: Standstill, fault.Stall: Standstill,
	fault.SlowLink: Slow, fault.Throttle: Slow, fault.SlowDisk: Slow, fault.SlowCPU: Slow,
	fault.ClockRate: Clock, fault.ClockFreeze: Clock, fault.ClockStep: Clock, fault.ClockJump: Clock,
}

// faults are those that have begun, in order.
type faults []imposed

type imposed struct {
	clause   fault.Clause
	from, to clock.Instant
}

func (all *faults) see(f *history.Fact) {
	switch f.Upgrade(); f.Kind {
	case history.FaultOn:
		if f.Fault.On != fault.OnRacing || f.Fault.Who.Kind != "it" { // that is a client, whose faults depose no leader
			*all = append(*all, imposed{fault.Recorded(f.Fault), f.At, clock.Never})
		}
	case history.FaultOff:
		for i := range *all {
			if x := &(*all)[i]; x.to == clock.Never && x.clause == fault.Recorded(f.Fault) {
				x.to = f.At
			}
		}
	}
}

// behind says what made a leader go that was well at an instant, and since when: a fault that was on in between,
// and that may have reached it; or if there is none, one that may have reached its followers.
func (all faults) behind(leader int, well, gone clock.Instant) (by Cause, since clock.Instant) {
	by, since = Unprovoked, gone
	for _, reaches := range []func(fault.Who) bool{func(w fault.Who) bool { return mayBe(w, leader) }, ofServers} {
		for _, x := range all {
			if x.to < well || !reaches(x.clause.Who) {
				continue
			}
			switch c := causes[x.clause.Kind]; by {
			case Unprovoked:
				by, since = c, max(x.from, well)
			case c:
			default:
				by = Several
			}
		}
		if by != Unprovoked {
			break
		}
	}
	return by, since
}

// hinder reports whether a fault of a client itself was on since an instant.
func (all faults) hinder(client int, since clock.Instant) bool {
	return slices.ContainsFunc(all, func(x imposed) bool {
		_, clients := x.clause.Who.Named()
		return x.to >= since && slices.Contains(clients, client)
	})
}

// mayBe reports whether a clause may have selected the server that led.
func mayBe(w fault.Who, leader int) bool {
	servers, _ := w.Named()
	return ofServers(w) && (len(servers) == 0 || slices.Contains(servers, leader) || w.Link.A.Kind == "leader" || w.Link.B.Kind == "leader")
}

// ofServers reports whether a clause is of servers alone: what lies between one and a client takes no leader away.
func ofServers(w fault.Who) bool {
	_, clients := w.Named()
	return len(clients) == 0
}
