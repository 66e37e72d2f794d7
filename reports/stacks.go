package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// maxStuckSteps bounds the stacks and lists of connections in a timeline. The history has those of the other processes.
const maxStuckSteps = 10

// printedStacks returns where the processes that a finding is about were waiting, and their connections, if the finding
// is that they wait. If the service does not recover, that is all servers.
func (n *narrator) printedStacks() (events []event) {
	outage := slices.ContainsFunc(n.proof, func(f *history.Fact) bool {
		return f.Kind == history.RecoveryOverdue || f.Kind == factkind.NotReadyAgain
	})
	waits := n.isWait()
	for _, f := range n.dumps {
		if !(waits && n.clients[f.Client] || outage && f.Client <= 0) || len(events) == maxStuckSteps {
			continue
		}
		s := n.words.factStep(f)
		if s.Block = connectionsText(f.Guest.Connections); f.Kind == history.StackPrinted {
			s.Block = stackText(f.Guest.Group.Stack, "blocked in")
		}
		if len(events) > 0 && strings.HasPrefix(events[len(events)-1].Sentence(), s.Sentence()) {
			s.Text += ", in another process"
		}
		e := event{pos: f.Seq, rank: course, Step: s}
		if isRoutine := outage && isIdleDump(f); !isDeadlock(f) && (isRoutine || slices.ContainsFunc(n.dumps, isDeadlock)) {
			e.rank = context
		}
		events = append(events, e)
	}
	return events
}

// isIdleDump reports whether a healthy server could show the same: threads other than the main one, or connections that are
// established and read.
func isIdleDump(f *history.Fact) bool {
	if f.Kind == history.StackPrinted {
		return !f.Guest.Group.Main
	}
	return !slices.ContainsFunc(f.Guest.Connections, func(c history.Connection) bool { return c.Ended || c.Unread > 0 })
}

func connectionsText(all []history.Connection) string {
	const most = 8
	var lines []string
	for _, c := range all[:min(len(all), most)] {
		state := "established"
		if c.Ended {
			state = "not established, or closed by the peer"
		}
		if c.Unread > 0 {
			state += ", " + printable.Count(c.Unread, "byte") + " unread"
		}
		lines = append(lines, fmt.Sprintf("port %d with %s: %s", c.Port, name(c.Peer), state))
	}
	if len(all) > most {
		lines = append(lines, fmt.Sprintf("(%d omitted)", len(all)-most))
	}
	return strings.Join(lines, "\n")
}

// isOfDump reports whether a line belongs to the stacks that a process was asked for, or to the summary of a test runner.
// The timeline has a shorter form of both.
func (n *narrator) isOfDump(line *history.Op) bool {
	isSummary := func(f *history.Fact) bool {
		if f.Client != line.Client || f.Guest == nil || f.Guest.Failure == nil || f.Guest.Failure.Test == nil {
			return false
		}
		test := f.Guest.Failure.Test
		return len(test.Report) > 0 && test.ReportedAt <= line.CallAt && line.Call < f.Seq
	}
	return slices.ContainsFunc(n.proof, isSummary) || slices.ContainsFunc(n.dumps, func(f *history.Fact) bool {
		return f.Kind == history.StackPrinted && f.Client == line.Client && f.Guest.Since <= line.CallAt && line.Call < f.Seq
	})
}
