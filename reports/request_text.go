package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// maxListed is how many children, watches or operations of a multi a sentence lists.
const maxListed = 6

// requestText describes a guest's ZooKeeper request with its arguments and its result.
func requestText(op *history.Op, parts []recorded.Part) string {
	asks := "sends " + askedText(op, parts)
	switch {
	case op.Return == 0 || op.Status == history.Unknown:
		return ended(op, asks, asks)
	case op.Status == history.Fail:
		return asks + ": " + op.Code.String()
	case slices.ContainsFunc(parts, func(p recorded.Part) bool { return p.Error != "" }):
		return asks + ": fails"
	case len(parts) != 1:
	case strings.HasPrefix(op.Name, "getChildren"):
		return asks + ": [" + listed(parts[0].Children, " ", parts[0].More) + "]"
	case op.Name == "getData" && parts[0].Version != nil:
		return fmt.Sprintf("%s: %s (version %d)", asks, dataText(parts[0].Data), *parts[0].Version)
	}
	return asks + ": ok"
}

func askedText(op *history.Op, parts []recorded.Part) string {
	var texts []string
	for _, p := range parts {
		texts = append(texts, partText(p))
	}
	switch {
	case len(parts) != 1 || parts[0].Name != op.Name:
		return name(op.Name) + " [" + listed(texts, "; ", 0) + "]"
	case op.Watches:
		return texts[0] + " with a watch"
	case op.Detail != nil && len(op.Detail.Names) > 0:
		return texts[0] + " to watch " + listed(op.Detail.Names, ", ", 0) + " again"
	}
	return texts[0]
}

func partText(p recorded.Part) string {
	text := strings.TrimSpace(name(p.Name) + " " + name(p.Path))
	if p.Name == "getData" { // its data and version are its result
		return text
	}
	if p.Data != "" {
		text += " " + dataText(p.Data)
	}
	if p.Ephemeral {
		text += " (ephemeral)"
	}
	if p.Version != nil {
		text += fmt.Sprintf(" if version %d", *p.Version)
	}
	if p.Error != "" {
		text += " (" + name(p.Error) + ")"
	}
	return text
}

// listed joins the first few items. More is how many are missing already.
func listed(items []string, separator string, more int) string {
	var shown []string
	for _, item := range items[:min(len(items), maxListed)] {
		shown = append(shown, name(item))
	}
	if more += len(items) - len(shown); more > 0 {
		shown = append(shown, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(shown, separator)
}

// committedText describes a write that has taken effect, whether its client learns that or not.
func (w wording) committedText(op *history.Op, t *held.Transaction) string {
	if op.Status == history.OK && held.IsClose(op) {
		var deleted []string
		for _, change := range t.Changes {
			deleted = append(deleted, string(change.Path))
		}
		return w.opText(op) + lostNodesText(deleted)
	}
	if op.Status == history.OK {
		return w.opText(op)
	}
	parts := slices.Clone(w.log.Annotations.Request(op.Call).Parts)
	if len(parts) == 1 && parts[0].Path != "" {
		parts[0].Path = string(t.Changes[0].Path) // with the number of a sequential node
	}
	text := "sends " + askedText(op, parts) + ": it takes effect, but the reply is lost"
	if t.At.Sub(op.CallAt) >= long {
		text += " (called at " + op.CallAt.String() + ")"
	}
	return text
}

func lostNodesText(paths []string) string {
	if len(paths) == 0 {
		return ""
	}
	return ", which deletes " + listed(paths, ", ", 0)
}

func lostWatchesText(paths []string) string {
	if len(paths) == 0 {
		return ""
	}
	return ", and its watch on " + listed(paths, ", ", 0) + " is lost"
}

func (w wording) sleepStep(s *recorded.Sleep) Step {
	step := processStep(s.Client, s.From, "sleeps from here on, in "+name(s.In))
	step.Stack = s.Stack
	if s.Ended {
		step.Text = "returns from a goroutine that last waited in " + name(s.In)
	}
	return step
}

// callStep describes a call between two processes, as callEvent does for a capture.
func (w wording) callStep(c *recorded.Call) Step {
	text := "-> " + w.log.HostName(c.To) + ": " + c.Request
	switch {
	case c.OneWay:
	case c.Answered == clock.Never:
		text += " [no reply]"
	case c.Answered.Sub(c.Sent) >= long:
		text += " => " + c.Reply + " [the reply arrives at " + c.Answered.String() + "]"
	default:
		text += " => " + c.Reply
	}
	s := processStep(c.From, c.Sent, text)
	s.Target, s.Refused, s.Stack = actor.Process(c.To), c.Failed, c.Stack
	return s
}
