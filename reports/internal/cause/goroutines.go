package cause

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// goroutines guesses whether two stacks of a process are of one goroutine, since a history has no goroutine ids. It
// compares their outermost calls. The function is not enough: all closures that a function starts have its name.
type goroutines struct {
	*recorded.Annotations
	concurrent map[[2]recorded.Line]bool // outermost calls in which one process has been blocked at once
	branches   map[[2]string]bool        // likewise, results of branch
}

func goroutinesOf(log *history.Log) goroutines {
	g := goroutines{cmp.Or(log.Annotations, &recorded.Annotations{}), map[[2]recorded.Line]bool{}, map[[2]string]bool{}}
	waits := slices.Clone(g.Sleeps)
	for i := range log.Ops {
		if op := &log.Ops[i]; op.Kind == history.Wire {
			waits = append(waits, recorded.Sleep{Client: op.Client, Stack: g.SiteOf(op.Call), From: op.CallAt, Until: op.ReturnAt})
		}
	}
	waits = slices.DeleteFunc(waits, func(w recorded.Sleep) bool { return w.Ended || !g.known(w.Stack) })
	sorting.Stable(waits, func(a, b recorded.Sleep) int { return cmp.Compare(a.From, b.From) })
	var open []recorded.Sleep
	for _, w := range waits {
		open = slices.DeleteFunc(open, func(o recorded.Sleep) bool { return o.Until <= w.From })
		for _, o := range open {
			if o.Client == w.Client {
				g.markConcurrent(w.Stack, o.Stack)
				g.markConcurrent(o.Stack, w.Stack)
			}
		}
		open = append(open, w)
	}
	return g
}

func (g goroutines) markConcurrent(a, b recorded.StackID) {
	if x, y := g.root(a), g.root(b); x != y {
		g.concurrent[[2]recorded.Line{x, y}] = true
	} else if functions := g.branch(a, b); functions[0] != functions[1] {
		g.branches[functions] = true
	}
}

// branch returns the functions of the outermost calls in which two stacks differ. Goroutines that one helper starts, each with
// its own function, differ only there.
func (g goroutines) branch(a, b recorded.StackID) (functions [2]string) {
	x, y := g.Stack(a), g.Stack(b)
	for i, j := len(x)-1, len(y)-1; i >= 0 && j >= 0; i, j = i-1, j-1 {
		if x[i] != y[j] {
			return [2]string{x[i].Function, y[j].Function}
		}
	}
	return functions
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
	return x.Function == y.Function && !g.concurrent[[2]recorded.Line{x, y}] && !g.branches[g.branch(a, b)]
}

// alike reports whether two known stacks are in the same functions.
func (g goroutines) alike(a, b recorded.StackID) bool {
	sameFunction := func(x, y recorded.Line) bool { return x.File == y.File && x.Function == y.Function }
	return g.known(a) && slices.EqualFunc(g.Stack(a), g.Stack(b), sameFunction)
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
