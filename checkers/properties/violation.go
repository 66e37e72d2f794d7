package properties

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/wire"
)

// What a finding keeps of a function that reads much.
const (
	maxReads    = 40
	citedReads  = 3 // unchanged nodes whose last writes are evidence
	maxData     = 200
	shownReads  = 6 // in the text, which must fit on the screen
	maxChildren = 8 // in the text
)

// finding describes the latest call, but for the message.
func (e *evaluation) finding(rule string) outcome.Finding {
	t, reads := &e.tree, e.tree.reads()
	f, v := newFinding(rule, e.property.Name), &recorded.Violation{Name: e.property.Name, Message: e.message, Stack: e.stack}
	var cause edit
	for _, r := range reads {
		if last := r.lastEdit(); last.fact != nil && last.step > cause.step {
			cause = last
		}
	}
	if t.volatile && t.state.last != nil {
		cause = edit{step: t.state.step, by: t.state.last, fact: t.state.last.changes[0].fact}
	}
	if cause.by != nil {
		v.Transaction = &cause.by.Commit
		f.Evidence = append(f.Evidence, cause.fact.Seq)
	}
	// A function returns at the first wrong node, so what it read last matters most.
	var changed, others []read
	for _, r := range reads {
		if cause.by != nil && r.lastEdit().by == cause.by {
			changed = append(changed, r)
		} else {
			others = append(others, r)
		}
	}
	// A function that probes many names finds most of them missing, and those say least.
	missing := slices.DeleteFunc(slices.Clone(others), func(r read) bool { return r.entry.now.exists })
	existing := slices.DeleteFunc(others, func(r read) bool { return !r.entry.now.exists })
	for i, r := range slices.Concat(changed, existing, missing)[:min(len(reads), maxReads)] {
		v.Reads = append(v.Reads, r.describe(i < len(changed)))
		if fact := r.lastEdit().fact; fact != nil && i < len(changed)+citedReads {
			f.Evidence = append(f.Evidence, fact.Seq)
		}
	}
	f.Property, v.Omitted = v, len(reads)-len(v.Reads)
	return f
}

func (r read) lastEdit() edit { return r.entry.lastEdits[r.aspect] }

// describe returns the node as it is, and if it has changed, as it was before its last edit.
func (r read) describe(changed bool) recorded.NodeRead {
	e := r.entry
	n := recorded.NodeRead{Path: e.path, Listed: r.aspect == listing, Changed: changed, After: e.now.describe()}
	if n.Listed {
		for _, child := range e.children {
			n.After.Children = append(n.After.Children, child.Name())
		}
	}
	n.Before = n.After
	if changed {
		n.Before = r.lastEdit().was.describe()
		if n.Listed {
			n.Before.Children = r.lastEdit().by.undo(e.path, n.After.Children)
		}
	}
	return n
}

func (v version) describe() recorded.NodeState {
	data := printable.Clip(v.data, maxData, "?")
	if len(v.data) > maxData {
		data += "..."
	}
	return recorded.NodeState{Exists: v.exists, Data: data, Owner: v.owner}
}

// undo returns the children that a node had before the transaction.
func (x *transaction) undo(parent string, children []string) []string {
	children = slices.Clone(children)
	for _, l := range slices.Backward(x.links) {
		if string(wire.Path(l.child.path).Parent()) != parent {
			continue
		}
		if i, _ := slices.BinarySearch(children, l.child.name); l.added {
			children = slices.Delete(children, i, i+1)
		} else {
			children = slices.Insert(children, i, l.child.name)
		}
	}
	return children
}

// detail words a violation, with a line for each node.
func detail(log *history.Log, v *recorded.Violation) string {
	var b strings.Builder
	if o := v.Onset; o != nil && o.Message != v.Message {
		fmt.Fprintf(&b, "It stopped holding with %s: %s\n", commitText(log, &o.Commit), o.Message)
	}
	if x := v.Transaction; x != nil {
		fmt.Fprintf(&b, "What it read, before -> after %s", commitText(log, x))
		if x.Zxid != 0 {
			fmt.Fprintf(&b, " (zxid %s)", wire.Zxid(x.Zxid))
		}
		b.WriteString(":\n")
	} else if len(v.Reads) > 0 {
		b.WriteString("What it read, which no transaction has written:\n")
	}
	shown := v.Reads[:min(len(v.Reads), shownReads)]
	for _, r := range shown {
		fmt.Fprintf(&b, "  %s\n", readText(log, r))
	}
	if more := len(v.Reads) - len(shown) + v.Omitted; more > 0 {
		fmt.Fprintf(&b, "  and %d more\n", more)
	}
	return b.String()
}

func commitText(log *history.Log, x *recorded.Commit) string {
	if x.Author == 0 {
		return fmt.Sprintf("the %s at %s", x.Operation, x.At)
	}
	return fmt.Sprintf("%s's %s at %s", log.HostName(x.Author), x.Operation, x.At)
}

func readText(log *history.Log, r recorded.NodeRead) string {
	subject, before, after := r.Path, nodeText(log, r.Before), nodeText(log, r.After)
	if r.Listed && r.After.Exists {
		subject = "children of " + r.Path
		before, after = childrenText(r.Before.Children, r.After.Children), childrenText(r.After.Children, r.Before.Children)
	}
	if r.Changed {
		return fmt.Sprintf("%s: %s -> %s", subject, before, after)
	}
	return subject + ": " + after
}

func nodeText(log *history.Log, n recorded.NodeState) string {
	switch {
	case !n.Exists:
		return "missing"
	case n.Owner != 0:
		return fmt.Sprintf("%s, owned by %s", quoted(n.Data), log.HostName(n.Owner))
	}
	return quoted(n.Data)
}

// quoted spares JSON a backslash before each of its quotes.
func quoted(data string) string {
	if strings.Contains(data, `"`) && !strings.ContainsFunc(data, func(r rune) bool { return !strconv.IsPrint(r) }) {
		return fmt.Sprintf("%#q", data)
	}
	return strconv.Quote(data)
}

// childrenText shortens a long list to the names that the other one lacks.
func childrenText(names, other []string) string {
	if len(names) <= maxChildren {
		return fmt.Sprint(names)
	}
	own := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		_, shared := slices.BinarySearch(other, name)
		return shared
	})
	if len(own) == 0 {
		return fmt.Sprintf("%d nodes", len(names))
	}
	return fmt.Sprintf("%d nodes, with %s", len(names), strings.Join(own[:min(len(own), maxChildren)], ", "))
}
