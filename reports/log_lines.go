package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// maxLogLines is how many notable lines of output a timeline has, besides its other events.
const maxLogLines = 10

// OnlyWithFaults returns the value of Finding.OnlyWithFaults, from the histories of a plan with and without its faults.
func OnlyWithFaults(with, without *history.Log) []uint64 { return output.OnlyIn(with, without) }

// readOutput finds the entries up to the last of the evidence, and the notable ones among them.
func (n *narrator) readOutput(unusual []uint64) {
	n.unusual = unusual
	if n.entries = output.Entries(n.log); n.processes {
		n.findBanners(n.entries)
	}
	n.entries = slices.DeleteFunc(n.entries, func(e *output.Entry) bool { return e.Notes[0].Call > n.to || n.isNoise(e.Notes[0]) })
	ready := n.log.ReadyAt() // servers complain of much while a cluster forms, and it has formed all the same
	picks := output.Notable(slices.DeleteFunc(slices.Clone(n.entries), func(e *output.Entry) bool { return e.Notes[0].CallAt < ready }), unusual)
	if !n.custom && n.topic != aboutProgram { // ZooKeeper's own events explain the finding, so only a complaint adds to them
		picks = slices.DeleteFunc(picks, func(p *output.Pick) bool { return !p.Serious })
	}
	if hasServerSteps(n.log) { // such servers warn of every broken connection
		picks = slices.DeleteFunc(picks, func(p *output.Pick) bool { return p.Notes[0].Client < 0 })
	}
	n.notable = picks[:min(len(picks), maxLogLines)]
}

// withOutput adds the notable lines of output to a timeline. A line that is there already is shown as a whole, with its
// stack trace.
func (n *narrator) withOutput(events []event) []event {
	picks := slices.Clone(n.notable)
	var lines []event
	for _, e := range n.entries {
		isPart := func(x event) bool { return x.op != nil && slices.Contains(e.Notes, x.op) }
		if !slices.ContainsFunc(events, isPart) {
			continue
		}
		line := n.entryEvent(e)
		for _, x := range events {
			if isPart(x) && x.rank < context {
				line.rank = min(line.rank, x.rank)
			}
		}
		if i := slices.IndexFunc(events, func(x event) bool { return isPart(x) && x.Contradiction }); i >= 0 {
			line.pos, line.At, line.Contradiction = events[i].pos, events[i].At, true
		}
		if i := slices.IndexFunc(picks, func(p *output.Pick) bool { return p.Line == e.Line && slices.Equal(p.More, e.More) }); i >= 0 {
			line.Remark, picks = n.remark(picks[i]), slices.Delete(picks, i, i+1)
		}
		if events = slices.DeleteFunc(events, isPart); line.rank < context || line.Remark != "" || !n.isOfLoop(e) {
			lines = append(lines, line)
		}
	}
	for _, p := range picks {
		line := n.entryEvent(p.Entry)
		line.Remark = n.remark(p)
		lines = append(lines, line)
	}
	return append(events, lines...)
}

// loopRepeats is how often a warning must repeat to count as that of a loop.
const loopRepeats = 10

// isOfLoop reports whether an entry repeats a frequent warning, which the timeline has once with its count.
func (n *narrator) isOfLoop(e *output.Entry) bool {
	template := e.Template()
	return slices.ContainsFunc(n.notable, func(p *output.Pick) bool { return p.Serious && p.Repeats >= loopRepeats && p.Template() == template })
}

func (n *narrator) entryEvent(e *output.Entry) event {
	line := n.logLine(e.Notes[0])
	line.entry = e
	if n.isOfLibrary(e) {
		line.rank = minor
		if !n.processes && len(n.stack) == 0 {
			line.rank = aside
		}
	}
	line.Text, line.Block = "logs: "+output.Abridge(e.Line), strings.Join(e.Below(), "\n")
	return line
}

// isOfLibrary reports whether ZooKeeper's client library has printed an entry. The requests show better what that says. A Go
// program's own lines have call sites.
func (n *narrator) isOfLibrary(e *output.Entry) bool {
	if first := e.Notes[0]; !n.processes && n.index.ZooKeeper {
		return !isSimulatorNote(first) && n.log.Annotations.SiteOf(first.Call) == 0
	}
	return n.index.ZooKeeper && e.OfClientLibrary()
}

// failureLines returns the routine lines that may explain why a server fails: what it was doing when a fault stopped it, and
// what other servers last said about it, unless they say that without faults too.
func (n *narrator) failureLines() (events []event) {
	for _, f := range n.proof {
		if !n.followsTraffic() || !isCrash(f) || f.Client >= 0 {
			continue
		}
		host := n.log.HostName(f.Client)
		events = append(events, tail(n.ownLines(func(e *output.Entry) bool {
			first := e.Notes[0]
			return first.Client != f.Client && slices.Contains(n.unusual, first.Call) && e.IsRoutine() && cause.HasWord(e.Message(), host)
		}), reactingLines)...)
		if stop := n.lastKill(f); stop != nil {
			events = append(events, tail(n.ownLines(func(e *output.Entry) bool {
				first := e.Notes[0]
				return first.Client == f.Client && first.Call < stop.Seq && slices.Contains(n.unusual, first.Call)
			}), 1)...)
		}
	}
	return withRank(major, events)
}

// remark does not call a routine line of a restart unusual: a run without faults lacks it only because nothing restarts there.
func (n *narrator) remark(p *output.Pick) string {
	var unusual string
	if p.Unusual && !slices.Contains(n.restartLines, p.Entry) {
		unusual = "only with faults"
	}
	return commaSeparated(unusual, moreLikeIt(p.Repeats))
}

func moreLikeIt(repeats int) string {
	if repeats == 0 {
		return ""
	}
	return fmt.Sprintf("%d more like it", repeats)
}

func isSimulatorNote(op *history.Op) bool {
	return op.Kind == history.Note && op.Source == history.FromSimulator
}

// simulatorNoteText leaves out the prefix that sets such a note apart in the output of a real process or a Go guest.
func (w wording) simulatorNoteText(op *history.Op) string {
	text := strings.TrimPrefix(strings.TrimPrefix(op.Name, "[simulator] "), "zoobreak: ")
	return "notes about " + w.log.HostName(op.Client) + ": " + output.Abridge(text)
}
