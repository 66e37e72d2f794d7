package properties

import (
	"fmt"

	"github.com/zoobreak/zoobreak/checkers/properties/internal/stack"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// evaluation follows one function of the tree through a history.
type evaluation struct {
	property Property
	tree     Tree
	failed   bool   // the latest call returned an error
	message  string // of that error
	panicked *outcome.Finding
	stack    []recorded.Line // of that error, if it is a Failure

	witness witness

	patterns map[string]bool // of all calls
	watched  map[string]bool // those of them that were given to Changes
}

// evaluations returns those of one kind, and the state that they read.
func (set Set) evaluations(kind recorded.PropertyKind) (all []*evaluation, s *state) {
	var readers []*Tree
	for _, p := range set.OfTree {
		if p.Kind == kind {
			e := &evaluation{property: p}
			all, readers = append(all, e), append(readers, &e.tree)
		}
	}
	if len(all) == 0 {
		return nil, nil
	}
	return all, newState(readers)
}

// update calls the function if its result can have changed, and reports whether there is a new result.
func (e *evaluation) update() (returned bool) {
	t := &e.tree
	if e.panicked != nil || t.state.last != nil && !t.stale() {
		return false
	}
	t.begin()
	defer e.catch(&returned)
	err := e.takeFailure(e.property.Check(t))
	e.failed = err != nil
	if e.failed {
		e.message = shorten(err.Error())
	}
	e.notePatterns()
	return true
}

// maxMessage is the length at which a message is cut, as the details of an assertion are.
const maxMessage = 2000

func shorten(message string) string {
	if len(message) <= maxMessage {
		return message
	}
	return fmt.Sprintf("%s... (%d more bytes)", printable.Clip(message, maxMessage, ""), len(message)-maxMessage)
}

// catch turns a panic of the function into a finding. Nothing can stop runtime.Goexit, so that becomes a panic which says why.
func (e *evaluation) catch(returned *bool) {
	if *returned {
		return
	}
	sites, where := stack.OfUser("(*evaluation).update"), ""
	if len(sites) > 0 {
		where = fmt.Sprintf(" at %s:%d", sites[0].File, sites[0].Line)
	}
	v := recover()
	if v == nil {
		panic(fmt.Sprintf("the property %q calls t.Fatal, t.Skip or require%s; it must return an error instead", e.property.Name, where))
	}
	e.message = shorten(fmt.Sprint(v))
	f := e.finding(PanicRule)
	f.Stack, f.Message = sites, fmt.Sprintf("the property %q panics%s, which is a mistake in the test: %s", e.property.Name, where, e.message)
	e.panicked = &f
}

func (e *evaluation) tally(judged int) recorded.Property {
	p := recorded.Property{Kind: e.property.Kind, Name: e.property.Name, Judged: judged}
	if !e.failed && !e.tree.tested() {
		p.Judged, p.Empty = 0, 1
	}
	return p
}
