package reports

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

const (
	// startUpTime is how long a real process prints its banner. Computation takes no virtual time, so even a JVM needs little.
	startUpTime = time.Second
	// startUpLines is how many routine lines of a restart are kept. The last ones say what the process has recovered.
	startUpLines = 2
)

// startUp is the entries that a process printed when it started.
type startUp struct {
	from, until clock.Instant
	entries     []*output.Entry
}

// findBanners notes the lines of real processes that say only that these have started: all of a first start that went
// well, and those of a restart that repeat them or are routine.
func (n *narrator) findBanners(entries []*output.Entry) {
	n.banners = map[*history.Op]bool{}
	byProcess := map[int][]*output.Entry{}
	var processes []int
	for _, e := range entries {
		if client := e.Notes[0].Client; client != 0 { // the probe starts after the faults, and prints why it fails
			if byProcess[client] = append(byProcess[client], e); len(byProcess[client]) == 1 {
				processes = append(processes, client)
			}
		}
	}
	for _, client := range processes {
		starts := n.startUps(client, byProcess[client])
		if len(n.places) > 0 && n.instantOf(n.places[len(n.places)-1]) < starts[0].until {
			continue // what went wrong is part of the start
		}
		usual := map[string]bool{}
		for _, e := range starts[0].entries {
			usual[e.Template()] = true
		}
		for _, s := range starts {
			n.markBanner(s.entries, usual)
		}
	}
}

func (n *narrator) markBanner(entries []*output.Entry, usual map[string]bool) {
	room := startUpLines
	for _, e := range slices.Backward(entries) {
		switch {
		case usual[e.Template()]:
		case !e.IsRoutine():
			continue
		case room > 0:
			room--
			n.restartLines = append(n.restartLines, e)
			continue
		}
		for _, op := range e.Notes {
			n.banners[op] = !n.evidence[op.Call]
		}
	}
}

// startUps returns the first start of a process, and its restarts. The first one ends when a fault begins.
func (n *narrator) startUps(client int, entries []*output.Entry) []startUp {
	const clientsStart = clock.Instant(500 * time.Millisecond)
	all := []startUp{{until: clientsStart.Add(startUpTime)}}
	for i := range n.log.Facts {
		switch f := &n.log.Facts[i]; {
		case f.Kind == history.FaultOn:
			all[0].until = min(all[0].until, f.At)
		case f.At > clientsStart && (f.Kind == history.ClientStarted && f.Client == client || f.Kind == history.Started && history.ServerAsClient(f.Server) == client):
			all[0].until = min(all[0].until, f.At)
			all = append(all, startUp{from: f.At, until: f.At.Add(startUpTime)})
		}
	}
	for i := range all {
		s := &all[i]
		s.entries = slices.DeleteFunc(slices.Clone(entries), func(e *output.Entry) bool { return e.Notes[0].CallAt < s.from || e.Notes[0].CallAt >= s.until })
	}
	return all
}

// isNoise reports whether a line says nothing about the finding, or has a shorter form in the timeline.
func (n *narrator) isNoise(line *history.Op) bool {
	return n.banners[line] || n.isOfDump(line) || n.isToleratedRefusal(line)
}

// isToleratedRefusal reports whether a line is the simulator's note of a call that the program did without. The notes of
// the finding name that.
func (n *narrator) isToleratedRefusal(line *history.Op) bool {
	return line.Source == history.FromSimulator && n.log.End != nil && slices.ContainsFunc(n.log.End.Limits, func(l history.Limit) bool {
		return l.Tolerated && l.At == line.CallAt && l.Process == history.ClientName(line.Client)
	})
}
