package progress

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// Disturbances says when something kept a run from making progress.
type Disturbances struct {
	Bounds
	End clock.Instant // of the history

	log    *history.Log
	faults []held.Fault
	deaths []*history.Fact // of clients
	// outages has, for each server, the intervals in which it neither led nor followed a leader.
	outages []outage
	// upsets are the causes of trouble at the servers that have no fault span: a damaged disk, a change of the members, an illegal message.
	upsets []held.Interval
}

// outage is one interval in which a server did not serve.
type outage struct {
	held.Interval
	first *history.Fact
}

// Find reads the disturbances of a history.
func Find(log *history.Log, b Bounds) *Disturbances {
	d := &Disturbances{Bounds: b, log: log, faults: held.FaultsOf(log), End: lastInstant(log)}
	open, damaged := map[int]int{}, clock.Never // open has the index of each server's current outage
	for i := range log.Facts {
		switch f := &log.Facts[i]; {
		case f.Kind == history.Established, f.Kind == history.Synced:
			if at, is := open[f.Server]; is {
				d.outages[at].To = f.At
				delete(open, f.Server)
			}
		case f.Kind == history.Started, f.Kind == history.Stopped, f.Kind == history.Halted, f.Kind == history.Role && f.Role == history.Looking:
			if _, is := open[f.Server]; !is {
				open[f.Server], d.outages = len(d.outages), append(d.outages, outage{held.Between(f.At, clock.Never), f})
			}
		case f.Kind == history.Damaged && f.Cause == history.BitRot: // the server may stay down until its disk is replaced
			damaged = min(damaged, f.At)
		case f.Kind == history.Healed, f.Kind == history.CoreHealed:
			d.upsets, damaged = append(d.upsets, held.Between(damaged, f.At)), clock.Never // empty if none was
		case f.Kind == history.ClientStopped:
			d.deaths = append(d.deaths, f)
		case f.Kind == history.Reconfiguring, f.Kind == history.CutOff, f.Kind == history.Provoked:
			d.upsets = append(d.upsets, held.Between(f.At, f.At))
		}
	}
	if damaged != clock.Never {
		d.upsets = append(d.upsets, held.Between(damaged, clock.Never))
	}
	d.upsets = append(d.upsets, d.haltedByDisk()...)
	return d
}

// haltedByDisk returns when a server was down because its disk had failed. It may see the error only after the fault has
// ended, and then nothing restarts it until a later fault does, or the last one ends.
func (d *Disturbances) haltedByDisk() (all []held.Interval) {
	started, halted := map[int]clock.Instant{}, map[int]int{} // halted has the index of a server's interval, while it is down
	for i := range d.log.Facts {
		f := &d.log.Facts[i]
		failed := func(s held.Fault) bool {
			return s.Is("failsync", "failwrite", "fill") && s.On.Hosts != nil && slices.Contains(s.On.Hosts.Servers, f.Server) &&
				s.On.At <= f.At && s.End() >= started[f.Server]
		}
		switch at, down := halted[f.Server]; {
		case f.Kind == history.Started:
			if started[f.Server] = f.At; down {
				all[at].To = f.At
				delete(halted, f.Server)
			}
		case f.Kind == history.Halted && !down && slices.ContainsFunc(d.faults, failed):
			halted[f.Server], all = len(all), append(all, held.Between(f.At, clock.Never))
		}
	}
	return all
}

func lastInstant(log *history.Log) (last clock.Instant) {
	if log.End != nil {
		return log.End.At
	}
	for i := range log.Ops {
		last = max(last, log.Ops[i].CallAt, log.Ops[i].ReturnAt)
	}
	for i := range log.Facts {
		last = max(last, log.Facts[i].At)
	}
	return last
}

// The arguments of Disturbances.felt that are no client.
const (
	servers  = -1
	everyone = -2
)

// felt returns when faults of the servers, or of a client, were active or had delayed something that was still on its way.
// Faults that can break a connection without notifying its ends count for silent longer.
func (d *Disturbances) felt(client int, silent time.Duration) held.Times {
	all := slices.Clone(d.upsets)
	reaches := func(hit []int) bool { return len(hit) == 0 || client == everyone || slices.Contains(hit, client) }
	mistimed := d.mistimed(reaches)
	for _, s := range d.faults {
		if !reaches(s.OnlyClients()) {
			continue
		}
		end := s.Delaying().To
		if silent > 0 && !s.Is("kill", "restart", "pause", "reset", "refuse", "slowdisk", "slowcpu", "stall", "hold") && !s.On.Fault.AffectsClock() {
			end = noticed(end, silent, mistimed)
		}
		all = append(all, held.Between(s.On.At, end))
	}
	return held.Union(all)
}

// noticed returns by when the ends of a connection have noticed that it broke silently. They notice by a timer, so the
// time begins again after their timers were late.
func noticed(broken clock.Instant, silent time.Duration, mistimed held.Times) clock.Instant {
	by := held.After(broken, silent)
	for _, i := range mistimed {
		if i.From <= by {
			by = max(by, held.After(i.To, silent))
		}
	}
	return by
}

// droppedSilently reports whether connections between servers were dropped, with neither end notified, by an instant.
func (d *Disturbances) droppedSilently(by clock.Instant) bool {
	return slices.ContainsFunc(d.faults, func(s held.Fault) bool {
		return s.Is("halfopen") && s.On.At <= by && len(s.OnlyClients()) == 0
	})
}

// down returns when some server did not serve.
func (d *Disturbances) down() (all []held.Interval) {
	for _, o := range d.outages {
		all = append(all, o.Interval)
	}
	return all
}

// Unsteady returns when any call may have been delayed, or may have failed: a fault was felt, a server did not serve, or a
// session was open without a connected client.
func (d *Disturbances) Unsteady() held.Times {
	return held.Union(d.felt(everyone, d.detection()), d.down(), d.disconnected(everyone), d.abandoned())
}

// Mistimed returns when a client was paused or slowed, or its timers ran at the wrong rate.
func (d *Disturbances) Mistimed(client int) held.Times {
	return d.mistimed(func(hit []int) bool { return slices.Contains(hit, client) })
}

// mistimed returns when faults delayed timers. counts gets the clients of each such fault: none for a fault of servers.
func (d *Disturbances) mistimed(counts func(hit []int) bool) held.Times {
	var all []held.Interval
	for _, s := range d.faults {
		if s.Is("pause", "slowcpu", "stall", "clockrate", "clockfreeze") && counts(s.OnlyClients()) {
			all = append(all, s.Delaying())
		}
	}
	return held.Union(all)
}

// Reachable reports whether some server had a leader between two instants, while no fault was active other than partitions of
// single links between servers, and faults of other clients.
func (d *Disturbances) Reachable(client int, from, to clock.Instant) bool {
	for _, s := range d.faults {
		hit := s.OnlyClients()
		elsewhere := len(hit) > 0 && !slices.Contains(hit, client) || len(hit) == 0 && s.Is("cut")
		if !elsewhere && s.On.At <= to && from <= held.After(s.End(), d.detection()) {
			return false
		}
	}
	return slices.ContainsFunc(d.outages, func(start outage) bool {
		return !slices.ContainsFunc(d.outages, func(o outage) bool { return o.first.Server == start.first.Server && o.From <= to && from <= o.To })
	})
}
