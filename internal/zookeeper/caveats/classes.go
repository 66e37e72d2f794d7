package caveats

import (
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// class is the requests with one operation and one shape of path.
type class struct {
	name      string   // such as getData+watch:/lock/*-lock-*
	selectors []string // the values of fault.Clause.Request that match it
	writes    bool
	// answered is set once a reply has arrived, and losable once it was not the refusal of a write.
	answered, losable bool
}

// AnyWatch is the value of fault.Clause.Request that selects all requests which set a watch.
const AnyWatch = "+watch"

// Numbered returns the value of fault.Clause.Request that selects the n-th class of a run, from 1.
func Numbered(n int) string { return "#" + strconv.Itoa(n) }

// classes has the classes of a run.
type classes struct {
	all    []*class
	byName map[string]*class
	below  map[string][]string // the shapes of the names in a directory, by the shape of its path
}

// mostSiblings is how many shapes a directory has before further names count as data, such as the names of users.
const mostSiblings = 6

// ofLibrary are the operations with which a library restores its connection. They have triggers of their own.
var ofLibrary = append(names(wire.OpAuth, wire.OpSASL, wire.OpSetWatches, wire.OpSetWatches2), history.Handshake)

var (
	creates = names(wire.OpCreate, wire.OpCreate2, wire.OpCreateContainer, wire.OpCreateTTL)
	writes  = append(names(wire.OpDelete, wire.OpSetData, wire.OpSetACL, wire.OpMulti), creates...)
)

func names(ops ...wire.OpCode) (all []string) {
	for _, op := range ops {
		all = append(all, op.String())
	}
	return all
}

// of returns the class of a request that has just been sent, or nil if it is no step of a recipe.
func (cs *classes) of(op *history.Op) *class {
	if slices.Contains(ofLibrary, op.Name) {
		return nil
	}
	if cs.byName == nil {
		cs.byName, cs.below = map[string]*class{}, map[string][]string{}
	}
	name := op.Name
	if op.Watches {
		name += AnyWatch
	}
	if op.Path != "" {
		name += ":" + cs.shapeOfPath(string(op.Path))
	}
	if cs.byName[name] == nil {
		selectors := []string{Numbered(len(cs.all) + 1), name}
		if op.Watches {
			selectors = append(selectors, AnyWatch)
		}
		cs.byName[name] = &class{name: name, selectors: selectors, writes: slices.Contains(writes, op.Name)}
		cs.all = append(cs.all, cs.byName[name])
	}
	return cs.byName[name]
}

func (cs *classes) shapeOfPath(path string) (shape string) {
	for name := range strings.SplitSeq(strings.TrimPrefix(path, "/"), "/") {
		name = shapeOfName(name)
		switch known := cs.below[shape]; {
		case slices.Contains(known, name):
		case len(known) < mostSiblings:
			cs.below[shape] = append(known, name)
		default:
			name = "*"
		}
		shape += "/" + name
	}
	return shape
}

// shapeOfName keeps the words of a node's name, and replaces each series of numbers and identifiers by *. The result has only
// ASCII letters, dashes and stars, so it is one word of a clause.
func shapeOfName(name string) string {
	numbered := strings.ContainsAny(name, "0123456789")
	parts := strings.FieldsFunc(name, func(r rune) bool { return r == '-' || r == '_' || r == '.' || r == ':' })
	for i, part := range parts {
		hexadecimal := numbered && strings.Trim(part, "abcdefABCDEF") == "" // a part of a UUID may lack digits
		initial := len(part) == 1 && len(parts) > 1                         // as in client-A
		if hexadecimal || initial || strings.ContainsFunc(part, notLetter) {
			parts[i] = "*"
		}
	}
	return strings.Join(slices.Compact(parts), "-")
}

func notLetter(r rune) bool { return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') }
