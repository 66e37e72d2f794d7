package reports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// minRepeats is the least number of like steps that become one line.
const minRepeats = 3

// loopVerbs has the operations of a client's loop around a lock. They are alike whatever their values and tokens.
var loopVerbs = map[history.Kind]string{
	history.Acquire: "acquires", history.Release: "releases", history.EffectRead: "reads", history.EffectWrite: "writes",
}

// likeness is equal for operations that repeat each other.
type likeness struct {
	client int
	kind   history.Kind
	status history.Status
	what   string
}

func likenessOf(op *history.Op) likeness {
	if loopVerbs[op.Kind] != "" {
		return likeness{op.Client, op.Kind, op.Status, op.Name}
	}
	return likeness{op.Client, op.Kind, op.Status, opAction(op)}
}

func inLoop(op *history.Op) bool { return loopVerbs[op.Kind] != "" && op.Status == history.OK }

// repeat is some like events, in order.
type repeat []*event

// foldRepeats replaces like events by the first, which then says how many there were. No fold reaches across evidence,
// a fault or another event of the servers, so the timeline still shows what came before and after those.
func (n *narrator) foldRepeats(events []event) (kept []event) {
	ordered := make([]*event, len(events))
	for i := range events {
		ordered[i] = &events[i]
	}
	sorting.Stable(ordered, func(a, b *event) int { return comparePositions(*a, *b) })
	gone, start := map[*event]bool{}, 0
	for i := range len(ordered) + 1 {
		if i == len(ordered) || n.standsAlone(ordered[i]) {
			n.fold(repeatsIn(ordered[start:i]), gone)
			start = i + 1
		}
	}
	for i := range events {
		if !gone[&events[i]] {
			kept = append(kept, events[i])
		}
	}
	return kept
}

func (n *narrator) standsAlone(e *event) bool {
	return e.op == nil || e.op.Kind == history.Note || e.rank == proof || e.Remark != "" || e.Block != "" || n.relied[e.pos]
}

// repeatsIn groups operations. Those of a loop around a lock may have others between them; the rest must be adjacent.
// A few reads stay apart if the writes that are based on them do.
func repeatsIn(events []*event) (all []repeat) {
	latest := map[likeness]int{}
	var previous likeness
	for _, e := range events {
		like := likenessOf(e.op)
		if _, seen := latest[like]; !seen || like != previous && loopVerbs[like.kind] == "" {
			latest[like] = len(all)
			all = append(all, nil)
		}
		all[latest[like]] = append(all[latest[like]], e)
		previous = like
	}
	return slices.DeleteFunc(slices.Clone(all), func(r repeat) bool {
		op := r[0].op
		writes, wrote := latest[likeness{op.Client, history.EffectWrite, history.OK, op.Name}]
		explainsWrites := op.Kind == history.EffectRead && wrote && len(all[writes]) < minRepeats && len(r) < 2*minRepeats
		return len(r) < minRepeats || explainsWrites
	})
}

// fold rewrites one event of each repeat, or of all repeats in a client's loop, and marks the others as gone.
func (n *narrator) fold(repeats []repeat, gone map[*event]bool) {
	for _, r := range repeats {
		if gone[r[1]] {
			continue
		}
		line, parts := r[0], []repeat{r}
		if client := line.op.Client; inLoop(line.op) {
			parts = slices.DeleteFunc(slices.Clone(repeats), func(o repeat) bool { return o[0].op.Client != client || !inLoop(o[0].op) })
			line = n.foldLoop(parts)
		} else {
			line.Text += ", " + n.howOften(r)
		}
		for _, e := range slices.Concat(parts...) {
			gone[e], line.lastPos = e != line, max(line.lastPos, e.pos)
		}
	}
}

// foldLoop describes a loop in the first event of its repeat of the best rank, and returns that event.
func (n *narrator) foldLoop(parts []repeat) *event {
	chief := slices.MinFunc(parts, func(a, b repeat) int { return cmp.Compare(a[0].rank, b[0].rank) })
	phrase := func(r repeat) string { return loopVerbs[r[0].op.Kind] + " " + name(r[0].op.Name) }
	line, last := chief[0], chief[len(chief)-1]
	line.Text = phrase(chief) + " " + n.howOften(chief)
	if line.op.Value != last.op.Value {
		line.Text += fmt.Sprintf(", from %d to %d", line.op.Value, last.op.Value)
	}
	var others []string
	for _, r := range parts {
		if r[0] != line {
			others = append(others, phrase(r))
		}
	}
	if len(others) > 0 {
		line.Text += " (and also " + strings.Join(others, ", ") + ")"
	}
	return line
}

// howOften counts in the history, because the events may be a selection.
func (n *narrator) howOften(r repeat) string {
	first, last := r[0], r[len(r)-1]
	like, times := likenessOf(first.op), 0
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		if pos, _ := place(op); first.pos <= pos && pos <= last.pos && op.Kind == like.kind && likenessOf(op) == like {
			times++
		}
	}
	return fmt.Sprintf("%d times until %s", max(times, len(r)), last.At)
}
