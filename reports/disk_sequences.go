package reports

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
)

// maxSequence is how many requests on a disk are shown below one step. Replacing a file safely takes five.
const maxSequence = 8

// diskChanges returns the requests of a process that changed or synced its disk in an interval.
func (n *narrator) diskChanges(process int, from, until clock.Instant) (all []history.DiskEvent) {
	for _, e := range n.log.Disk {
		if e.Client == process && e.Op != history.DiskRead && from <= e.At && e.At <= until {
			all = append(all, e)
		}
	}
	return all
}

func diskLines(requests []history.DiskEvent) (lines []string) {
	for _, e := range requests {
		line := e.At.String() + " " + diskRequestText(&e)
		switch {
		case e.Error != "":
			line += ": " + name(e.Error)
		case e.Took > 0:
			line += ", done at " + e.At.Add(e.Took).String()
		case e.Op == history.DiskSync:
			line += ", which never finishes"
		}
		lines = append(lines, line)
	}
	return lines
}

// diskAfter shows what the receiver of a call did with its disk until it answered, and so whether it waited for a sync.
// For a decoded call, whose reply says what was stored, that matters only if the receiver stops later.
func (n *narrator) diskAfter(c *protocol.Call) string {
	if c.Request.Arrived == clock.Never || c.Decoded && n.stopAfter(c.To.Process, c.Request.Arrived) == nil {
		return ""
	}
	answer, how := c.Reply, "reply"
	if next := slices.IndexFunc(n.calls, func(b *protocol.Call) bool {
		return b.From == c.To && b.To == c.From && b.Request.Sent >= c.Request.Arrived
	}); answer == nil && next >= 0 {
		answer, how = &n.calls[next].Request, "next message to "+n.log.HostName(c.From.Process)
	}
	if answer == nil {
		return ""
	}
	requests := tail(n.diskChanges(c.To.Process, c.Request.Arrived, answer.Sent), maxSequence)
	if len(requests) == 0 {
		return ""
	}
	lines := append(diskLines(requests), fmt.Sprint(answer.Sent, " ", how))
	return "on " + n.log.HostName(c.To.Process) + ":\n  " + strings.Join(lines, "\n  ")
}

// diskBeforeStops returns, for each server that fails after a restart, how it wrote its disk before it was stopped: around
// a lost request on a file that its output names, or else at the end.
func (n *narrator) diskBeforeStops() (events []event) {
	for _, failure := range n.proof {
		stop := n.lastKill(failure)
		if stop == nil {
			continue
		}
		requests, text := n.diskChanges(failure.Client, n.startBefore(failure.Client, stop.Seq), stop.At), "makes its last requests on the disk before it stops:"
		if lost := n.lossComplainedOf(stop); lost != nil {
			if i := slices.IndexFunc(requests, func(e history.DiskEvent) bool { return e.At == lost.At }); i >= 0 {
				requests, text = requests[i:min(len(requests), i+maxSequence)], "makes the change to "+name(lost.Path)+" that it will lose:"
			}
		}
		if requests = tail(requests, maxSequence); len(requests) > 0 {
			e := n.eventBetween(failure.Client, requests[0].At, text)
			e.rank, e.Block = decisive, strings.Join(diskLines(requests), "\n")
			events = append(events, e)
		}
	}
	return events
}

// lastKill returns the last stop by a fault before a process failed, or nil.
func (n *narrator) lastKill(failure *history.Fact) (stop *history.Fact) {
	for i := range n.log.Facts {
		f := &n.log.Facts[i]
		if failure.Kind == history.ProcessFailed && f.Seq < failure.Seq && isKill(f) && processOf(f) == failure.Client {
			stop = f
		}
	}
	return stop
}

func (n *narrator) lossComplainedOf(stop *history.Fact) *history.DiskLoss {
	complaints := n.complaints()
	for _, f := range n.log.Facts {
		if f.Disk == nil || f.At != stop.At || processOf(&f) != processOf(stop) {
			continue
		}
		if i := slices.IndexFunc(f.Disk.Lost, func(l history.DiskLoss) bool { return strings.Contains(complaints, path.Base(l.Path)) }); i >= 0 {
			return &f.Disk.Lost[i]
		}
	}
	return nil
}
