package linear

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/grants"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// node is one znode. Its version is in most answers, and says where in the order they belong.
type node struct {
	There   bool
	Version int32
	Text    string
	Blind   bool           // a multi has written it, of which the evidence does not say what
	Changed bool           // since it was made, by another transaction
	Owner   wire.SessionID // of an ephemeral node
}

// anySession owns the ephemeral node of a try that was not the last. A call names only its last session: (1) a create gets
// no answer; (2) the session expires, and takes the node; (3) the library sends it again, in a new one.
const anySession wire.SessionID = -1

// Node judges the calls of clients, node by node: updates have one order that respects real time, and reads may be of the
// past. Whether several nodes of a multi changed together is for others to judge.
func Node() *Model { return OldNode(0) }

// OldNode is Node for a service whose nodes are born old: the first change of each leads to the version behind first.
func OldNode(first int32) *Model {
	return New(nodeRule, func(e *checkers.Evidence) (all []*Object[past[node]]) {
		n := newNodes(e, first)
		n.read()
		for _, path := range n.paths {
			if path != system+"/config" { // servers change that by themselves
				all = append(all, ofThePast(string(path), n.atFirst(path), n.steps[path]))
			}
		}
		return all
	})
}

// atFirst is what the service has at a path before the run.
func (n *nodes) atFirst(path wire.Path) node {
	initial := n.InitialZnodes()
	if i, found := slices.BinarySearchFunc(initial, path, func(z history.Znode, p wire.Path) int { return cmp.Compare(z.Path, p) }); found {
		return node{There: true, Blind: true, Version: initial[i].Version}
	}
	there := path == "/" || path == system || path == system+"/quota"
	return node{There: there, Blind: there}
}

// OnNode reports whether an operation is one that Node gives a place in an order.
func OnNode(op *history.Op) bool {
	switch strings.TrimSuffix(op.Name, "w") {
	case "create", "delete", "set", "get", "exists":
		return op.Kind == history.Call
	}
	return false
}

// nodes is what was asked of each.
type nodes struct {
	*checkers.Evidence
	first           int32
	ephemeral       []*checkers.Ephemeral
	closing, closed map[wire.SessionID]uint64
	paths           []wire.Path // in the order of first use
	steps           map[wire.Path][]told[node]
	joint           map[*Step[node]]joint // those that are one change with others
	lost            []lost
}

// joint is one of the times that a multi was sent.
type joint struct {
	op  *history.Op
	try int
}

func newNodes(e *checkers.Evidence, first int32) *nodes {
	n := &nodes{Evidence: e, first: first, ephemeral: e.Ephemerals(), steps: map[wire.Path][]told[node]{}, joint: map[*Step[node]]joint{}}
	n.closing, n.closed = grants.SessionEnds(e.Log)
	return n
}

func (n *nodes) read() {
	for i := range n.Ops {
		if op := &n.Ops[i]; op.Kind == history.Call {
			n.see(op)
		}
	}
	n.find()
	n.tidied()
}

func (n *nodes) see(op *history.Op) {
	if d := op.Detail; d != nil && op.Name == "create" {
		n.lose(op, d.Mode, d.AskedPath(op.Path), op.Text)
	}
	switch do, reads := n.meaning(op); {
	case op.Name == "multi":
		n.multi(op)
	case do == nil:
	case op.Status == history.Fail: // the service has said why, and that is an answer too
		s := asked(op, op.Name, do)
		s.Return, s.Maybe = op.Return, false
		n.add(op.Path, s, reads)
	case reads && op.Status != history.OK:
	case reads:
		n.add(op.Path, asked(op, op.Name, do), true)
	default:
		n.update(op.Path, op, do, n.unanswered(op))
	}
}

// update adds an update. If a library has sent it again by itself, each one before may have taken effect as well, and
// nobody knows its answer. It returns a step for each.
func (n *nodes) update(path wire.Path, op *history.Op, do, without func(node) (node, bool)) (tries []*Step[node]) {
	tries = append(tries, asked(op, op.Name, do))
	before := op.Tries - 1
	if op.Return == 0 {
		before = disconnections(n.Evidence, op)
	}
	for range before {
		again := asked(op, op.Name, without)
		again.Return, again.Maybe = checkers.Endless, true
		tries = append(tries, again)
	}
	for _, s := range tries {
		n.add(path, s, false)
	}
	return tries
}

// touch begins with a node, unless it has been named before.
func (n *nodes) touch(path wire.Path) {
	if n.steps[path] == nil {
		n.paths, n.steps[path] = append(n.paths, path), []told[node]{}
		n.sessionsEnd(path)
	}
}

// add adds a step. The requests of a session are carried out in the order of their xids.
func (n *nodes) add(path wire.Path, s *Step[node], reads bool) {
	n.touch(path)
	if s.Op == nil {
		n.steps[path] = append(n.steps[path], told[node]{Step: s})
		return
	}
	n.steps[path] = append(n.steps[path], told[node]{s, line{session: s.Op.Session}, int64(s.Op.Xid), reads})
}

// sessionsEnd adds the ends of the sessions that had an ephemeral node there.
func (n *nodes) sessionsEnd(path wire.Path) {
	for _, x := range n.ephemeral {
		at := n.closing[x.Session]
		if x.Path != string(path) || at == 0 {
			continue
		}
		s := &Step[node]{Does: "the end of session " + x.Session.String(), Call: at, Return: checkers.Endless, Maybe: true}
		if closed := n.closed[x.Session]; closed != 0 {
			s.Return = closed
		}
		s.Do = func(was node) (node, bool) {
			return node{}, was.There && (was.Owner == x.Session || was.Owner == anySession)
		}
		n.steps[path] = append(n.steps[path], told[node]{s, line{}, 0, false})
	}
}

// owner returns the session of a create, if it has made an ephemeral node, or may have. One that has asked for
// another kind has not, whatever else its session has made at that path.
func (n *nodes) owner(op *history.Op) wire.SessionID {
	if d := op.Detail; d != nil && !d.Mode.Ephemeral() {
		return 0
	}
	if slices.ContainsFunc(n.ephemeral, func(x *checkers.Ephemeral) bool {
		return x.Path == string(op.Path) && x.Session == op.Session && (op.Status != history.OK || x.Zxid == op.Zxid)
	}) {
		return op.Session
	}
	return 0
}

// meaning returns what a call does to its node, and whether it only reads it.
func (n *nodes) meaning(op *history.Op) (do func(node) (node, bool), reads bool) {
	name := strings.TrimSuffix(op.Name, "w") // with a watch
	if op.Status == history.Fail {
		return refused(name, op)
	}
	switch name {
	case "create":
		owner := n.owner(op)
		return func(was node) (node, bool) { return node{There: true, Text: op.Text, Owner: owner}, !was.There }, false
	case "set":
		if op.Status != history.OK {
			return n.unanswered(op), false
		}
		return func(was node) (node, bool) {
			is := n.set(was, op.Text)
			return is, was.There && is.Version == int32(op.Version)
		}, false
	case "delete":
		return func(was node) (node, bool) { return node{}, was.There }, false
	case "get":
		return func(is node) (node, bool) {
			return is, is.There && is.Version == int32(op.Version) && (is.Blind || is.Text == op.Text)
		}, true
	case "exists":
		return func(is node) (node, bool) {
			return is, is.There == (op.Text == "true") && is.Version == int32(op.Version)
		}, true
	}
	return nil, false
}

// set is a node behind a change of its data.
func (n *nodes) set(was node, text string) node {
	version := was.Version + 1
	if was.Version == 0 && !was.Changed {
		version = n.first + 1
	}
	return node{There: true, Version: version, Text: text, Changed: true, Owner: was.Owner}
}

// unanswered is an update of which nobody knows the result.
func (n *nodes) unanswered(op *history.Op) func(node) (node, bool) {
	switch op.Name {
	case "set":
		return func(was node) (node, bool) { return n.set(was, op.Text), was.There }
	case "delete":
		return func(was node) (node, bool) { return node{}, was.There }
	}
	made := node{There: true, Text: op.Text}
	if op.Detail != nil {
		made.Owner = ownerBy(anySession, op.Detail.Mode)
	}
	return func(was node) (node, bool) { return made, !was.There }
}

// refused is what an error says of the node.
func refused(name string, op *history.Op) (do func(node) (node, bool), reads bool) {
	reads = name == "get"
	switch {
	case op.Code == wire.NoNode && (reads || name == "set" || name == "delete"):
		return func(is node) (node, bool) { return is, !is.There }, reads
	case op.Code == wire.NodeExists && name == "create" && (op.Detail == nil || !op.Detail.Mode.Sequential()):
		return func(is node) (node, bool) { return is, is.There }, false
	case op.Code == wire.BadVersion && (name == "set" || name == "delete"):
		return func(is node) (node, bool) { return is, is.There && is.Version != int32(op.Version) }, false
	}
	return nil, false
}

// multi adds what a multi does to each of its nodes: that is one change.
func (n *nodes) multi(op *history.Op) {
	if op.Status == history.Fail {
		return
	}
	parts, whole := op.Parts()
	var paths []wire.Path
	about := map[wire.Path][]history.Part{}
	for _, p := range parts {
		if p.Name != "create" && p.Name != "set" && p.Name != "delete" {
			continue
		}
		if n.lose(op, p.Mode, p.AskedPath(p.Path), p.Text); op.Status != history.OK && p.Mode.Sequential() {
			continue
		}
		if about[p.Path] == nil {
			paths = append(paths, p.Path)
		}
		about[p.Path] = append(about[p.Path], p)
	}
	for _, path := range paths {
		last := func(is node) (node, bool) { return n.all(is, op.Session, about[path], whole) }
		earlier := func(is node) (node, bool) { return n.all(is, anySession, about[path], whole) }
		for i, s := range n.update(path, op, last, earlier) {
			n.joint[s] = joint{op, i}
		}
	}
}

// all carries out the parts of a multi that are about one node.
func (n *nodes) all(is node, by wire.SessionID, parts []history.Part, whole bool) (node, bool) {
	made := false
	for _, p := range parts {
		if is.There != (p.Name != "create") {
			return is, false
		}
		switch p.Name {
		case "create":
			is, made = node{There: true, Text: p.Text, Owner: ownerBy(by, p.Mode)}, true
		case "set":
			is = n.set(is, p.Text)
			is.Changed = !made
		case "delete":
			is, made = node{}, false
		}
		is.Blind = is.There && !whole
	}
	return is, true
}

// ownerBy is the session of a node that a create asks for, if it is ephemeral.
func ownerBy(by wire.SessionID, mode history.Mode) wire.SessionID {
	if mode.Ephemeral() {
		return by
	}
	return 0
}

// lost is a create that may have made a node under a number that nobody was told.
type lost struct {
	op    *history.Op
	asked wire.Path
	node  node
}

// lose keeps a create of a sequential node, if it is not known what has become of each time that it was sent.
func (n *nodes) lose(op *history.Op, mode history.Mode, asked wire.Path, text string) {
	if mode.Sequential() && op.Status != history.Fail && (op.Status != history.OK || op.Tries > 1) {
		n.lost = append(n.lost, lost{op, asked, node{There: true, Text: text, Owner: ownerBy(anySession, mode)}})
	}
}

// find lets each node whose name fits have been made by a create that was lost.
func (n *nodes) find() {
	for _, path := range n.paths {
		for _, l := range n.lost {
			if number, ok := strings.CutPrefix(string(path), string(l.asked)); !ok || len(strings.TrimPrefix(number, "-")) != digits || strings.Contains(number, "/") {
				continue
			}
			s := asked(l.op, l.op.Name, func(was node) (node, bool) { return l.node, !was.There })
			s.Return, s.Maybe = checkers.Endless, true
			n.add(path, s, false)
		}
	}
}

// tidied adds what servers have removed by themselves: containers, and nodes whose time to live was over.
func (n *nodes) tidied() {
	seen := map[wire.Zxid]bool{}
	for i := range n.Facts {
		f := &n.Facts[i]
		path, idle := f.Path, f.Op == wire.OpDeleteContainer
		if f.Kind != history.Applied && f.Kind != history.Merged || !idle || seen[f.Zxid] || n.steps[path] == nil {
			continue
		}
		seen[f.Zxid] = true
		s := &Step[node]{Does: "the removal by a server", Return: f.Seq, Maybe: true, Do: func(was node) (node, bool) { return node{}, was.There }}
		if f.Kind == history.Merged { // it is not committed yet, and perhaps nobody will say when
			s.Return = checkers.Endless
		}
		n.add(wire.Path(path), s, false)
	}
}

// digits is how many the number of a sequential node has.
const digits = 10
