package programs

import (
	"fmt"
	"path"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// builtIn is the node in which ZooKeeper keeps its own data. No transaction creates it, or the root.
const builtIn = held.BuiltIn

func isBuiltIn(view *history.Fact) bool {
	return held.Within(view.Path, builtIn) || view.Path == "/" && view.Kind == history.DeclaredData
}

func isView(f *history.Fact) bool {
	return f.Kind == history.DeclaredData || f.Kind == history.DeclaredChildren
}

func sameView(a, b *history.Guest) bool {
	return a.Data == b.Data && a.Missing == b.Missing && slices.Equal(a.Children, b.Children)
}

// concerns reports whether a change is of a node that a view shows.
func concerns(change, view *history.Fact) bool {
	return view.Kind == history.DeclaredData && change.Path == view.Path ||
		view.Kind == history.DeclaredChildren && change.Path != "/" && change.Path.Parent() == view.Path
}

// childrenIn returns the paths of the children in a view.
func childrenIn(view *history.Fact) (all []wire.Path) {
	for _, name := range view.Guest.Children {
		if child := wire.Path(path.Join(string(view.Path), name)); child != builtIn {
			all = append(all, child)
		}
	}
	return all
}

func checkData(names hostNamer, view *history.Fact, t *tree) *mismatch {
	now, evidence := &history.Guest{Missing: true}, []uint64(nil)
	if change := t.lastChange(func(f *history.Fact) bool { return concerns(f, view) }); change != nil {
		now, evidence = change.Guest, []uint64{change.Seq}
	}
	if sameView(view.Guest, now) {
		return nil
	}
	if missed := firstMissed(view, t); missed != nil && missed.Seq != evidence[0] {
		evidence = append(evidence, missed.Seq)
	}
	shape := "stale data"
	switch {
	case now.Missing:
		shape = "a deleted node is still shown"
	case view.Guest.Missing:
		shape = "a node is not shown"
	}
	return &mismatch{ViewConverges, shape, fmt.Sprintf("%s still sees %s as %s, but it is %s", who(names, view.Client), view.Path, view.Guest.Content(), now.Content()), evidence}
}

// firstMissed returns the change that made a view of data wrong, or nil if the node has not changed since it was right.
func firstMissed(view *history.Fact, t *tree) (missed *history.Fact) {
	t.lastChange(func(f *history.Fact) bool {
		if concerns(f, view) && !sameView(view.Guest, f.Guest) {
			missed = f
		}
		return concerns(f, view) && missed != f
	})
	return missed
}

func checkChildren(names hostNamer, view *history.Fact, t *tree) *mismatch {
	var there []wire.Path
	for _, f := range t.nodes(view.Path) {
		if concerns(f, view) {
			there = append(there, f.Path)
		}
	}
	shown := childrenIn(view)
	if slices.Equal(shown, there) {
		return nil
	}
	m := &mismatch{rule: ViewConverges, shape: staleChildren(shown, there), text: fmt.Sprintf("%s still sees the children %v, but they are %v", who(names, view.Client), shown, there)}
	wrong := func(f *history.Fact) bool {
		return f.Guest.Event != wire.NodeDataChanged && slices.Contains(shown, f.Path) != slices.Contains(there, f.Path)
	}
	if change := t.lastChange(wrong); change != nil {
		m.evidence = []uint64{change.Seq}
	}
	return m
}

// staleChildren returns the shape of a wrong list of children. A program learns of removals and of additions in different places.
// A list that is wrong in both ways gets no third shape, or a single lost watch would have three.
func staleChildren(shown, there []wire.Path) string {
	const family = "stale children" + outcome.Finer
	isGone := func(child wire.Path) bool { return !slices.Contains(there, child) }
	if slices.ContainsFunc(shown, isGone) || len(shown) > len(there) { // a child may also be listed twice
		return family + "an extra child"
	}
	return family + "a missing child"
}

// checkExisted checks each child by itself: a cache that is updated node by node shows sets of children that never existed together.
func (d *ledger) checkExisted(view *history.Fact) *mismatch {
	if view.Kind == history.DeclaredData && !view.Guest.Missing && !d.existed[content{path: view.Path, data: view.Guest.Data}] {
		return &mismatch{ViewExisted, "data that the node never had",
			fmt.Sprintf("at %s %s sees %s as %s, which it has never been", view.At, who(d, view.Client), view.Path, view.Guest.Content()), []uint64{view.Seq}}
	}
	for _, child := range childrenIn(view) {
		if !d.existed[content{path: child, anyData: true}] {
			return &mismatch{ViewExisted, "a child that never existed", fmt.Sprintf("at %s %s sees %s, which has never existed", view.At, who(d, view.Client), child), []uint64{view.Seq}}
		}
	}
	return nil
}

// droppedEvent says that the traffic clears the library of a stale view, or returns "": the last watch did fire.
func (x *run) droppedEvent(view *history.Fact, before uint64) string {
	w := held.Last(x.Watches(), func(w *held.Watch) bool {
		same := w.Set.Path == view.Path && w.Children == (view.Kind == history.DeclaredChildren)
		return same && w.Set.Client == view.Client && w.Set.Call < before
	})
	if !isView(view) || w == nil || w.Fired == nil || w.Fired.Seq > before {
		return ""
	}
	return fmt.Sprintf("; the event of its last watch reached it at %s", w.Fired.At)
}
