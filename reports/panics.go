package reports

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// maxFrames is how many of the program's frames a timeline shows.
const maxFrames = 10

// panicEvent returns the panic that ended the run, if the finding is one.
func (n *narrator) panicEvent() []event {
	if len(n.stack) == 0 || n.log.End == nil {
		return nil
	}
	s := Step{At: n.log.End.At, Who: "a process", Text: "panics"}
	if client := n.panicked(); client != 0 {
		s = processStep(client, s.At, s.Text)
	}
	s.Contradiction, s.Block = true, stackText(n.stack, "raised in")
	return []event{{pos: math.MaxUint64, rank: proof, Step: s}}
}

// panicked returns the process whose panic ended the run, as history.Op.Client, or 0.
func (n *narrator) panicked() int {
	if end := n.log.End; len(n.stack) > 0 && end != nil && end.Abort != nil {
		return end.Abort.Client
	}
	return 0
}

// stackText lists the frames of the program and its libraries, innermost first. If the stack ends in a function
// that they called, that function follows, after the label.
func stackText(stack []history.Site, label string) string {
	group := history.Group{Stack: stack}
	own := group.Own()
	if len(own) == 0 {
		own = stack
	}
	var lines []string
	for _, s := range own[:min(len(own), maxFrames)] {
		lines = append(lines, "at "+frameText(s))
	}
	if more := len(own) - maxFrames; more > 0 {
		lines = append(lines, fmt.Sprintf("(%s omitted)", printable.Count(more, "frame")))
	}
	if top := slices.Index(stack, own[0]); top > 0 {
		lines = append(lines, label+" "+frameText(stack[top-1]))
	}
	return strings.Join(lines, "\n")
}

func frameText(s history.Site) string {
	return fmt.Sprintf("%s (%s:%d)", name(s.Name()), name(s.File), s.Line)
}

// panicTitle says where a panic happened.
func panicTitle(stack []history.Site) string {
	group := history.Group{Stack: stack}
	return "panic in " + frameText(group.Top())
}

// Stack is the stack of a panic that no timeline shows, because the run left no history. It is empty otherwise.
func (f Finding) Stack() string {
	if len(f.Finding.Stack) == 0 || f.Outcome.History != nil && f.Outcome.History.End != nil {
		return ""
	}
	return stackText(f.Finding.Stack, "raised in")
}
