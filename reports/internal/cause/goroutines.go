package cause

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
)

// goroutines guesses whether two stacks of a process are of one goroutine, since a history has no goroutine ids. It
// compares their outermost calls. The function is not enough: all closures that a function starts have its name.
type goroutines struct {
	*recorded.Annotations
	concurrent map[[2]recorded.Line]bool // outermost calls in which one process has been blocked at once
}

func goroutinesOf(log *history.Log) goroutines {
	g := goroutines{cmp.Or(log.Annotations, &recorded.Annotations{}), map[[2]recorded.Line]bool{}}
	waits := slices.Clone(g.Sleeps)
	for i := range log.Ops {
		if op := &log.Ops[i]; op.Kind == history.Wire {
			waits = append(waits, recorded.Sleep{Client: op.Client, Stack: g.SiteOf(op.Call), From: op.CallAt, Until: op.ReturnAt})
		}
	}
	waits = slices.DeleteFunc(waits, func(w recorded.Sleep) bool { return w.Ended || !g.known(w.Stack) })
	slices.SortStableFunc(waits, func(a, b recorded.Sleep) int { return cmp.Compare(a.From, b.From) })
	var open []recorded.Sleep
	for _, w := range waits {
		open = slices.DeleteFunc(open, func(o recorded.Sleep) bool { return o.Until <= w.From })
		for _, o := range open {
			if a, b := g.root(w.Stack), g.root(o.Stack); o.Client == w.Client && a != b {
				g.concurrent[[2]recorded.Line{a, b}] = true
				g.concurrent[[2]recorded.Line{b, a}] = true
			}
		}
		open = append(open, w)
	}
	return g
}

func (g goroutines) known(id recorded.StackID) bool { return len(g.Stack(id)) > 0 }

func (g goroutines) root(id recorded.StackID) recorded.Line {
	stack := g.Stack(id)
	return stack[len(stack)-1]
}

// same is false if a stack is not known.
func (g goroutines) same(a, b recorded.StackID) bool {
	if !g.known(a) || !g.known(b) {
		return false
	}
	x, y := g.root(a), g.root(b)
	return x.Function == y.Function && !g.concurrent[[2]recorded.Line{x, y}]
}

// differ is false if a stack is not known.
func (g goroutines) differ(a, b recorded.StackID) bool {
	return g.known(a) && g.known(b) && !g.same(a, b)
}

// stackOf returns the call site of a request or a declaration, or where a goroutine sleeps, or 0.
func (g goroutines) stackOf(e Event) recorded.StackID {
	switch {
	case e.Op != nil:
		return g.SiteOf(e.Op.Call)
	case e.Fact != nil:
		return g.SiteOf(e.Fact.Seq)
	case e.Sleep != nil:
		return e.Sleep.Stack
	}
	return 0
}
