package cause

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// This file follows the item or the view that a violation is about, from when it was last right to the step that made it wrong.

// ItemOf returns the id of the item or the deadline that a fact declares, or "".
func ItemOf(f *history.Fact) string {
	switch {
	case f.Guest == nil:
	case f.Guest.Statement != nil:
		return f.Guest.Statement.ID
	case isPut(f) || f.Kind == factkind.DeclaredProcessed:
		return f.Guest.Data
	}
	return ""
}

// addCourse adds the last transactions that name the subject in a path or in data. If the last has it only in the data of a node,
// the next change of that node has removed it.
func (c *chooser) addCourse() {
	const latest = 3
	var course []change
	for _, x := range c.tree.changes {
		n := len(course)
		names := HasWord(string(x.Path), c.Subject) || HasWord(x.Guest.Data, c.Subject)
		removes := n > 0 && course[n-1].Path == x.Path && HasWord(course[n-1].Guest.Data, c.Subject)
		switch {
		case !names && !removes:
		case n > 0 && course[n-1].in == x.in:
			course[n-1] = x
		default:
			course = append(course, x)
		}
	}
	for _, x := range course[max(0, len(course)-latest):] {
		if op := c.tree.requestOf(x.in); op != nil {
			c.add(Event{Op: op}, 1).Needed = true
			c.involve(op.Client, 2)
		}
	}
}

// addLastRight adds the write that gave a node the state which a change has then made wrong, if another process made it.
func (c *chooser) addLastRight(wrong change) {
	if !c.breaksRule(wrong.Fact) || c.Stalled {
		return
	}
	for _, x := range slices.Backward(c.tree.changes) {
		if x.Path != wrong.Path || x.Zxid >= wrong.Zxid {
			continue
		}
		if op := c.tree.requestOf(x.in); op != nil && op.Client != wrong.in.Author {
			c.add(Event{Op: op}, 1).Needed = true
		}
		return
	}
}

// addViews adds, for a wrong view, the read that it rests on, and the view that it has replaced if that was newer.
func (c *chooser) addViews() {
	for _, view := range c.Facts {
		if read, newer := c.basisOf(view); newer != nil {
			c.add(Event{Op: read}, 0).Needed = true
			c.add(Event{Fact: newer}, 0).Needed = true
		}
	}
}

// overwrittenViews returns the reads whose results have replaced newer views.
func (c *chooser) overwrittenViews() (all []Lead) {
	for _, view := range c.Facts {
		if read, newer := c.basisOf(view); newer != nil {
			l := c.leadTo(Overwrote, read)
			l.Change = c.changeAfter(read, newer.Seq)
			all = append(all, l)
		}
	}
	return all
}

// basisOf returns the last read of a view's node that returned what the view shows. Newer is the view that the process declared
// last before, if a change since that read had reached it by then. Either may be nil.
func (c *chooser) basisOf(view *history.Fact) (read *history.Op, newer *history.Fact) {
	if !isView(view) {
		return nil, nil
	}
	read = held.Last(c.sent[view.Client], func(op *history.Op) bool {
		return op.Path == view.Path && op.Status == history.OK && op.Return < view.Seq && c.returns(op, view)
	})
	for i := range c.index.Facts {
		f := &c.index.Facts[i]
		if read != nil && f.Seq < view.Seq && f.Kind == view.Kind && f.Client == view.Client && f.Path == view.Path && !c.returns(read, f) {
			newer = f
		}
	}
	isSeen := func(op *history.Op) bool {
		return op.Path == view.Path && op.Zxid > read.Zxid && op.Return < newer.Seq && c.returns(op, newer)
	}
	if newer == nil || !slices.ContainsFunc(c.sent[view.Client], isSeen) {
		return read, nil
	}
	return read, newer
}

// returns reports whether the result of a request is what a view shows, as far as the history has it.
func (c *chooser) returns(op *history.Op, view *history.Fact) bool {
	parts := c.partsOf(op)
	if len(parts) != 1 || !isRead(op) || op.Status != history.OK {
		return false
	}
	p, children := parts[0], sorting.Sorted(slices.Values(view.Guest.Children))
	if view.Kind == history.DeclaredChildren {
		return isListing(op) && len(children) == len(p.Children)+p.More && slices.Equal(children[:len(p.Children)], p.Children)
	}
	return op.Name == wire.OpGetData.String() && !view.Guest.Missing && p.Data == view.Guest.Data
}

// changeAfter returns the last change before a position that a read came too early to see, or nil.
func (c *chooser) changeAfter(read *history.Op, before uint64) *history.Fact {
	for _, x := range slices.Backward(c.tree.changes) {
		if x.Seq < before && x.Zxid > read.Zxid && wouldSee(read, x.Fact) {
			return x.Fact
		}
	}
	return nil
}
