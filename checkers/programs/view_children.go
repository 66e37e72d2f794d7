package programs

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// checkEachChild is checkSince for a directory whose children keep changing. It returns a mismatch if the view has been wrong
// about one and the same child ever since the middle of a settle time, whatever it has shown of the others.
func (d *ledger) checkEachChild(view, settled *history.Fact) *mismatch {
	now, since := d.truth.now(), midpoint(settled)
	if view.Kind != history.DeclaredChildren || now == nil || now.unknown || d.truth.gaps || d.check(view, now) == nil {
		return nil
	}
	views, changes := d.viewsUpTo(view), changesOfChildren(view, now)
	first := slices.IndexFunc(views, func(v *history.Fact) bool { return v.At > since })
	if first == 0 {
		return nil
	}
	if first < 0 {
		first = len(views)
	}
	latest := map[wire.Path]*history.Fact{}
	for _, change := range changes {
		latest[change.Path] = change
	}
	for i, change := range changes {
		if change.At > since {
			break
		}
		isRight := func(v *history.Fact) bool { return shows(v, change.Path) != change.Guest.Missing }
		if latest[change.Path] != change || slices.ContainsFunc(views[first-1:], isRight) {
			continue
		}
		if !mayBeBacklog(views, changes[:i]) && !mayBeDelayed(views, changes, change, settled) {
			return d.wrongChild(view, change, now)
		}
	}
	return d.checkLostChildren(views[first-1:], now)
}

// checkLostChildren returns a mismatch if all these views keep a child whose creation the servers have lost with their data.
func (d *ledger) checkLostChildren(views []*history.Fact, t *tree) *mismatch {
	view := views[len(views)-1]
	for _, child := range childrenIn(view) {
		isLost := d.existed[content{path: child, anyData: true}] && t.lastChange(func(f *history.Fact) bool { return f.Path == child }) == nil
		if isLost && !slices.ContainsFunc(views, func(v *history.Fact) bool { return !shows(v, child) }) {
			m := d.checkAlone(view, child, t)
			m.text = fmt.Sprintf("%s still sees %s, which the servers have lost, although its view follows other children", who(d, view.Client), child)
			return m
		}
	}
	return nil
}

// viewsUpTo returns the different views that a process has declared of a node without a break, oldest first.
func (d *ledger) viewsUpTo(last *history.Fact) (all []*history.Fact) {
	for v := last; v != nil; v = d.replaced[v] {
		all = append(all, v)
	}
	slices.Reverse(all)
	return all
}

// changesOfChildren returns the creations and deletions of the children that a view is about, oldest first.
func changesOfChildren(view *history.Fact, t *tree) (all []*history.Fact) {
	t.lastChange(func(f *history.Fact) bool {
		if concerns(f, view) && f.Guest.Event != wire.NodeDataChanged {
			all = append(all, f)
		}
		return false
	})
	slices.Reverse(all)
	return all
}

func shows(view *history.Fact, child wire.Path) bool {
	_, found := slices.BinarySearch(view.Guest.Children, child.Base())
	return found
}

// mayBeBacklog reports whether the views can be explained by some changes alone. A program that works those off in order is
// only slow, and has not missed the next one.
func mayBeBacklog(views, changes []*history.Fact) bool {
	known := map[wire.Path]bool{}
	for _, f := range changes {
		known[f.Path] = true
	}
	isNewer := func(child wire.Path) bool { return !known[child] }
	showsNewer := func(v *history.Fact) bool { return slices.ContainsFunc(childrenIn(v), isNewer) }
	return len(views) <= len(changes)+1 && !slices.ContainsFunc(views, showsNewer)
}

// mayBeDelayed reports whether, in the settle time, the views have followed a change of the same kind only after half as long as one
// is now overdue. A program may keep a removed member for a grace period, and show new ones at once.
func mayBeDelayed(views, changes []*history.Fact, overdue, settled *history.Fact) bool {
	later := map[wire.Path]bool{} // a view of such a child may follow its next change
	for _, c := range slices.Backward(changes) {
		if c.At < settled.Guest.Since {
			break
		}
		if !later[c.Path] && c.Guest.Missing == overdue.Guest.Missing {
			follows := func(v *history.Fact) bool { return v.At >= c.At && shows(v, c.Path) != c.Guest.Missing }
			i := slices.IndexFunc(views, follows)
			wasWrong := i > 0 && shows(views[i-1], c.Path) == c.Guest.Missing
			if wasWrong && 2*views[i].At.Sub(c.At) >= settled.At.Sub(overdue.At) {
				return true
			}
		}
		later[c.Path] = true
	}
	return false
}

// wrongChild describes a view that has missed a change.
func (d *ledger) wrongChild(view, missed *history.Fact, t *tree) *mismatch {
	format := "%s still does not see %s, which was created at %s, although its view follows other children"
	if missed.Guest.Missing {
		format = "%s still sees %s, which was deleted at %s, although its view follows other children"
	}
	m := d.checkAlone(view, missed.Path, t)
	m.text, m.evidence = fmt.Sprintf(format, who(d, view.Client), missed.Path, missed.At), []uint64{missed.Seq}
	return m
}

// checkAlone returns the mismatch of a view that is wrong about one child, and in nothing else.
func (d *ledger) checkAlone(view *history.Fact, child wire.Path, t *tree) *mismatch {
	var names []string
	for _, f := range t.nodes(view.Path) {
		if concerns(f, view) && f.Path != child {
			names = append(names, f.Path.Base())
		}
	}
	if shows(view, child) {
		names = append(names, child.Base())
	}
	sorting.Values(names)
	alone := *view
	alone.Guest = &history.Guest{Children: names}
	return checkChildren(d, &alone, t)
}
