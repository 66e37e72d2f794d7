package caveats

import (
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// Class is the requests with one operation and one shape of path.
type Class struct {
	// Name is such as getData+watch:/lock/*-lock-*. It changes if the run shows that more of the path varies.
	Name string

	numbers []string // the selectors that it has by the order of appearance
	example form
	writes  bool
	// answered is set once a reply has arrived, and losable once it was not the refusal of a write.
	answered, losable bool
	refused           bool // the server refused its latest request
	// lastWrite is when the last of its writes that succeeded was sent, or 0.
	lastWrite clock.Instant
}

// AnyWatch is the value of fault.Clause.Request that selects all requests which set a watch.
const AnyWatch = "+watch"

// LateWatch selects, for a hold, a watch on what its client has last read without one.
const LateWatch = "late+watch"

// Unguarded narrows a hold's selector, which is a number or a name, to the requests that may act on a stale read. Such a number
// counts only the classes that have had one.
func Unguarded(selector string) string { return "unguarded:" + selector }

// Numbered returns the value of fault.Clause.Request that selects the n-th class of a run, from 1.
func Numbered(n int) string { return "#" + strconv.Itoa(n) }

// NumberedWatch is Numbered among the classes that set a watch.
func NumberedWatch(n int) string { return AnyWatch + Numbered(n) }

// NumberedWrite is Numbered among the classes that write.
func NumberedWrite(n int) string { return "write" + Numbered(n) }

// IsNumbered reports whether a selector goes by the order in which classes appear.
func IsNumbered(selector string) bool { return strings.Contains(selector, "#") }

// Classes has the classes of a run. The zero value is usable.
type Classes struct {
	// BySpelling is engine.Rules.ClassesBySpelling.
	BySpelling bool
	// WordsBesideIDsStay is the rule of that name.
	WordsBesideIDsStay bool

	all       []*Class          // two that have turned out to be one have the same name
	byName    map[string]*Class // the first of those
	watches   int               // how many of all set a watch
	writers   int               // how many of all write
	spellings spellings
	shapes    shapes
}

// ofLibrary are the operations with which a library keeps or restores its connection. They have triggers of their own.
var ofLibrary = []wire.OpCode{wire.OpPing, wire.OpAuth, wire.OpSASL, wire.OpSetWatches, wire.OpSetWatches2}

var (
	creates = []wire.OpCode{wire.OpCreate, wire.OpCreate2, wire.OpCreateContainer, wire.OpCreateTTL}
	writes  = append([]wire.OpCode{wire.OpDelete, wire.OpSetData, wire.OpSetACL, wire.OpMulti}, creates...)
)

func isCreate(op wire.OpCode) bool { return slices.Contains(creates, op) }

// Of returns the class of a request that has just been sent, or nil if it is no step of a recipe. Selectors are the values of
// fault.Clause.Request that match the request. The name by spelling is one, so a fault need not wait for what the run learns.
func (cs *Classes) Of(client int, r *wire.Request) (c *Class, selectors []string) {
	if slices.Contains(ofLibrary, r.Op) {
		return nil, nil
	}
	if cs.byName == nil {
		cs.byName = map[string]*Class{}
	}
	f := formOf(r)
	names := []string{f.step.name(cs.spellings.shapeOf)}
	if !cs.BySpelling {
		cs.learn(client, f)
		names = slices.Compact([]string{f.name(cs.shapes.shapeOf), names[0]})
	}
	if c = cs.byName[names[0]]; c == nil {
		c = cs.add(names[0], f)
	}
	selectors = slices.Concat(c.numbers, names)
	if cs.setsWatch(f) {
		selectors = append(selectors, AnyWatch)
	}
	return c, selectors
}

// Summary is what one run shows of a class.
type Summary struct {
	Name    string `json:"name"`
	Writes  bool   `json:"writes,omitempty"`
	Watches bool   `json:"watches,omitempty"`
	// LastWrite is when the last of its writes that succeeded was sent. It is 0 if another class has taken this one over.
	LastWrite clock.Span `json:"last_write,omitempty"`
}

// Summaries returns the classes in the order of their numbers. Times count from an origin.
func (cs *Classes) Summaries(origin clock.Instant) (all []Summary) {
	for _, c := range cs.all {
		s := Summary{Name: c.Name, Writes: c.writes, Watches: cs.setsWatch(c.example)}
		if c.lastWrite > origin && len(c.numbers) > 0 {
			s.LastWrite = clock.Span(c.lastWrite.Sub(origin))
		}
		all = append(all, s)
	}
	return all
}

func (cs *Classes) setsWatch(f form) bool {
	return f.watch || f.code == wire.OpAddWatch && !cs.BySpelling
}

func (cs *Classes) add(name string, f form) *Class {
	c := &Class{Name: name, numbers: []string{Numbered(len(cs.all) + 1)}, example: f, writes: slices.Contains(writes, f.code)}
	if cs.setsWatch(f) {
		cs.watches++
		c.numbers = append(c.numbers, NumberedWatch(cs.watches))
	}
	if c.writes {
		cs.writers++
		c.numbers = append(c.numbers, NumberedWrite(cs.writers))
	}
	cs.all, cs.byName[name] = append(cs.all, c), c
	return c
}

// learn renames the classes if a request changes what is known to vary. Where several get one name, the first takes over the
// numbers of the others, so the faults that wait for those still fire.
func (cs *Classes) learn(client int, f form) {
	known := cs.shapes.revision
	cs.shapes.suffixes.off = cs.WordsBesideIDsStay
	cs.shapes.see(client, f.step)
	for _, op := range f.ops {
		cs.shapes.see(client, op)
	}
	if cs.shapes.revision == known {
		return
	}
	clear(cs.byName)
	for _, c := range cs.all {
		c.Name = c.example.name(cs.shapes.shapeOf)
		if first := cs.byName[c.Name]; first != nil {
			first.numbers, c.numbers = append(first.numbers, c.numbers...), nil
		} else {
			cs.byName[c.Name] = c
		}
	}
}

// form is what decides the class of a request.
type form struct {
	step
	ops []step // of a multi
}

// step is one operation on a node.
type step struct {
	code             wire.OpCode
	path             wire.Path // "" if it has none
	watch, ephemeral bool
}

func formOf(r *wire.Request) form {
	f := form{step: stepOf(r.Op, r.Path, r.Flags)}
	f.watch = r.Watch
	for _, op := range r.Ops {
		f.ops = append(f.ops, stepOf(op.Type, op.Path, op.Flags))
	}
	return f
}

func stepOf(code wire.OpCode, path wire.Path, flags int32) step {
	if path == wire.NullString {
		path = ""
	}
	return step{code: code, path: path, ephemeral: flags&^wire.FlagSequential == wire.FlagEphemeral}
}

func (s step) name(shapeOf func(wire.Path) string) string {
	name := s.code.String()
	if s.watch {
		name += AnyWatch
	}
	if s.path != "" {
		name += ":" + shapeOf(s.path)
	}
	return name
}

// mostNamedOps bounds the length of a multi's name.
const mostNamedOps = 4

// name lists the distinct operations of a multi in sorted order, so that batches of any size and order are one class.
func (f form) name(shapeOf func(wire.Path) string) string {
	if len(f.ops) == 0 {
		return f.step.name(shapeOf)
	}
	var ops []string
	for _, op := range f.ops {
		ops = append(ops, op.name(shapeOf))
	}
	sorting.Values(ops)
	ops = slices.Compact(ops)
	return f.code.String() + "(" + strings.Join(ops[:min(len(ops), mostNamedOps)], ",") + ")"
}
