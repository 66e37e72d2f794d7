package memwatch

import "slices"

// graph assigns each object to at most one root.
type graph struct {
	heap, unnamed objects
	taken         map[*object]bool
	tests         map[*object]bool
	reachesTest   bool
}

// newGraph begins with all that the variables of other packages reach as taken.
func newGraph(d *dump, s statics, r Roots) *graph {
	g := &graph{heap: d.heap, unnamed: s.unnamed, taken: map[*object]bool{}, tests: map[*object]bool{}}
	for _, address := range d.runtime {
		g.taken[g.at(address)] = true
	}
	for _, p := range slices.Concat(r.Tests, r.Unwatched) {
		g.taken[g.at(uintptr(p))] = true
	}
	var ofUser objects
	for _, v := range s.variables {
		ofUser = append(ofUser, v.object)
	}
	ofUser.sort()
	foreign := slices.DeleteFunc(slices.Concat(d.data.slots, d.bss.slots), func(slot uintptr) bool {
		return ofUser.at(slot) != nil || s.unnamed.at(slot) != nil
	})
	g.claim(&object{slots: foreign})
	for _, p := range r.Tests {
		g.tests[g.at(uintptr(p))] = true
	}
	return g
}

func (g *graph) at(address uintptr) *object {
	if o := g.heap.at(address); o != nil {
		return o
	}
	return g.unnamed.at(address)
}

// claim takes and returns all that can be reached from an object without passing one that is taken. The object may be nil.
func (g *graph) claim(root *object) (all []*object) {
	visit := func(o *object) {
		if o == nil {
			return
		}
		g.reachesTest = g.reachesTest || g.tests[o]
		if !g.taken[o] {
			g.taken[o], all = true, append(all, o)
		}
	}
	visit(root)
	for i := 0; i < len(all); i++ {
		for _, slot := range all[i].slots {
			visit(g.at(wordAt(slot)))
		}
	}
	return all
}
