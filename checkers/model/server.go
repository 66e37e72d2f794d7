package model

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf16"

	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// Server is one server as its clients see it: a State that transactions change one after
// the other, and the connections that read and watch it.
type Server struct {
	*State
	conns map[int]*Conn
}

// Conn is one client's connection. Watches are its own, and end with it.
type Conn struct {
	ID      int
	Session wire.SessionID
	Nonce   string // of the server's SASL challenge, which is the server's own choice
	tokens  int    // of SASL, so far
	who     []Identity
	watches watches
}

// Event is what a connection is told of a change.
type Event struct {
	Conn int
	Type wire.EventType
	Path string
}

// NewServer returns a server with this state and no connection.
func NewServer(s *State) *Server { return &Server{State: s, conns: map[int]*Conn{}} }

// Connect adds a connection of a session, from an address.
func (v *Server) Connect(id int, session wire.SessionID, address string) *Conn {
	c := &Conn{ID: id, Session: session, who: []Identity{{"ip", address}}, watches: watches{set: map[watch]bool{}, coexist: behaviors.Of(v.cfg.Version).WatchesByKind}}
	if v.cfg.Certificate != nil && v.cfg.Certificate(address) != "" {
		c.who = append(c.who, Identity{"x509", v.cfg.Certificate(address)})
	}
	v.conns[id] = c
	return c
}

// Disconnect forgets a connection and its watches.
func (v *Server) Disconnect(id int) { delete(v.conns, id) }

// Who returns what a connection has shown to be.
func (c *Conn) Who() []Identity { return slices.Clone(c.who) }

// Apply carries out a write, whoever asked for it, and returns its answer and what the
// connections are told, in the order in which each of them is.
func (v *Server) Apply(w Write) (Answer, []Event) {
	r, changes := v.State.Write(w)
	var events []Event
	for _, c := range changes {
		events = append(events, v.fire(c)...)
	}
	return r, events
}

// fire tells those who watch of one change: first of the node, to either table, then of
// its parent's children. A connection is told of a deletion once. From 3.8.4 and 3.9.2 on,
// a connection gets no event for a node that it may not read.
func (v *Server) fire(c Change) (events []Event) {
	for _, id := range slices.Sorted(maps.Keys(v.conns)) {
		conn := v.conns[id]
		tell := func(t wire.EventType, path string, acl []wire.ACL) {
			if behaviors.Of(v.cfg.Version).EventsIgnoreACL || v.allowed(acl, wire.PermRead, conn.who) {
				events = append(events, Event{id, t, path})
			}
		}
		told := conn.watches.trigger(dataTable, c.Path, c.Type)
		if c.Type == wire.NodeDeleted {
			told = conn.watches.trigger(childTable, c.Path, c.Type) || told
		}
		if told {
			tell(c.Type, c.Path, c.acl)
		}
		if c.Type != wire.NodeDataChanged && conn.watches.trigger(childTable, parent(c.Path), wire.NodeChildrenChanged) {
			tell(wire.NodeChildrenChanged, parent(c.Path), c.parent)
		}
	}
	return events
}

// Read answers a request that changes nothing but the connection. Events are what it is
// told at once, before the answer.
func (v *Server) Read(c *Conn, op wire.Request) (r Answer, events []Event) {
	if !op.Op.Known() {
		return Answer{Reply: wire.Reply{Zxid: -1, Err: wire.Unimplemented}, Hangup: true}, nil
	}
	if op.Path == wire.NullString && op.Op != wire.OpSync {
		return refuse(wire.MarshallingError), nil
	}
	switch op.Op {
	case wire.OpPing, wire.OpSync:
		return answer(wire.Reply{Path: op.Path}), nil
	case wire.OpExists:
		return v.exists(c, op), nil
	case wire.OpGetData:
		return v.getData(c, op), nil
	case wire.OpGetACL:
		return v.getACL(c, op), nil
	case wire.OpGetChildren, wire.OpGetChildren2:
		return v.getChildren(c, op), nil
	case wire.OpGetAllChildrenNumber:
		return v.countBelow(c, op), nil
	case wire.OpGetEphemerals:
		return answer(wire.Reply{Children: withPrefix(v.owned(c.Session), string(op.Path))}), nil
	case wire.OpMultiRead:
		return v.multiRead(c, op), nil
	case wire.OpWhoAmI:
		return answer(wire.Reply{Identities: c.users()}), nil
	case wire.OpAuth:
		return v.auth(c, op), nil
	case wire.OpSASL:
		return v.sasl(c, op.Data), nil
	case wire.OpSetWatches, wire.OpSetWatches2:
		return v.setWatches(c, op)
	case wire.OpAddWatch:
		return c.addWatch(op), nil
	case wire.OpCheckWatches, wire.OpRemoveWatches:
		return v.lookUpWatches(c, op), nil
	}
	panic(fmt.Sprintf("model: %v is no read", op.Op))
}

// readable returns a node that the connection may read, or why it may not.
func (v *Server) readable(c *Conn, path string) (*node, wire.Code) {
	n := v.find(path)
	switch {
	case n == nil:
		return nil, wire.NoNode
	case !v.allowed(n.acl, wire.PermRead, c.who):
		return nil, wire.NoAuth
	}
	return n, wire.OK
}

func (v *Server) exists(c *Conn, op wire.Request) Answer {
	path := string(op.Path)
	if strings.ContainsRune(path, 0) {
		return refuse(wire.BadArguments)
	}
	if _, code := v.readable(c, path); code == wire.NoAuth && behaviors.Of(v.cfg.Version).ExistsNeedsRead {
		return refuse(code)
	}
	if op.Watch {
		c.watches.add(watch{dataTable, path, once}) // also where there is no node yet
	}
	if v.find(path) == nil {
		return refuse(wire.NoNode)
	}
	return answer(wire.Reply{Stat: v.stat(path)})
}

func (v *Server) getData(c *Conn, op wire.Request) Answer {
	path := string(op.Path)
	n, code := v.readable(c, path)
	if code != wire.OK {
		return refuse(code)
	}
	if op.Watch {
		c.watches.add(watch{dataTable, path, once})
	}
	return answer(wire.Reply{Data: n.data, Stat: v.stat(path)})
}

func (v *Server) getACL(c *Conn, op wire.Request) Answer {
	path := string(op.Path)
	n := v.find(path)
	if n == nil {
		return refuse(wire.NoNode)
	}
	if !v.allowed(n.acl, wire.PermRead|wire.PermAdmin, c.who) {
		return refuse(wire.NoAuth)
	}
	acl := n.acl
	if !v.allowed(acl, wire.PermAdmin, c.who) {
		acl = masked(acl)
	}
	return answer(wire.Reply{ACL: acl, Stat: v.stat(path)})
}

func (v *Server) getChildren(c *Conn, op wire.Request) Answer {
	path := string(op.Path)
	if _, code := v.readable(c, path); code != wire.OK {
		return refuse(code)
	}
	if op.Watch {
		c.watches.add(watch{childTable, path, once})
	}
	if path == "" {
		path = "/"
	}
	r := answer(wire.Reply{Children: v.children(path)})
	if op.Op == wire.OpGetChildren2 {
		r.Stat = v.stat(path)
	}
	return r
}

func (v *Server) countBelow(c *Conn, op wire.Request) Answer {
	path := string(op.Path)
	if _, code := v.readable(c, path); code != wire.OK {
		return refuse(code)
	}
	count := 0
	for _, p := range v.Paths() {
		// By its other name the root counts as below itself.
		if p != path && strings.HasPrefix(p, strings.TrimSuffix(path, "/")+"/") {
			count++
		}
	}
	return answer(wire.Reply{Count: int32(count)})
}

// withPrefix returns the paths that begin with a text, which need not end a part. No text
// and the root's path leave none out.
func withPrefix(paths []string, prefix string) []string {
	out := []string{}
	for _, p := range paths {
		if prefix == "" || prefix == "/" && p != "/" || strings.HasPrefix(p, prefix) {
			out = append(out, p)
		}
	}
	return out
}

// multiRead answers each of its reads by itself. None leaves a watch.
func (v *Server) multiRead(c *Conn, op wire.Request) Answer {
	limits := behaviors.Of(v.cfg.Version)
	if limits.MultiReadOps > 0 && len(op.Ops) > limits.MultiReadOps {
		return refuse(wire.BadArguments)
	}
	results, size := []wire.Result{}, 0
	for _, o := range op.Ops {
		if o.Type != wire.OpGetData && o.Type != wire.OpGetChildren {
			return answer(wire.Reply{Err: wire.MarshallingError, Results: results})
		}
		r, _ := v.Read(c, o.Request(0))
		x := wire.Result{Type: o.Type, Data: r.Data, Stat: r.Stat, Children: r.Children}
		if r.Err != wire.OK {
			x = wire.Result{Type: wire.OpError, Err: r.Err}
		}
		size += len(x.Data) + 4*len(x.Children) + len(utf16.Encode([]rune(strings.Join(x.Children, ""))))
		if limits.MultiReadBytes > 0 && int64(size) > limits.MultiReadBytes {
			return answer(wire.Reply{Err: wire.BadArguments, Results: results})
		}
		results = append(results, x)
	}
	return answer(wire.Reply{Results: results})
}

// users returns who the connection is, without what would prove it.
func (c *Conn) users() []wire.ClientInfo {
	out := []wire.ClientInfo{}
	for _, id := range c.who {
		user := id.ID
		if id.Scheme == "digest" {
			user, _, _ = strings.Cut(user, ":")
		}
		out = append(out, wire.ClientInfo{Scheme: id.Scheme, User: user})
	}
	return out
}

func (v *Server) auth(c *Conn, op wire.Request) Answer {
	ids, ok := v.authenticate(op.Scheme, op.Data)
	if !ok {
		return Answer{Reply: wire.Reply{Err: wire.AuthFailed}, Hangup: true}
	}
	for _, id := range ids {
		if !slices.Contains(c.who, id) {
			c.who = append(c.who, id)
		}
	}
	return Answer{}
}

// setWatches arms again what a client had armed elsewhere, and tells it at once what it
// has missed since the last zxid that it was told of. A node that came and went meanwhile
// is missed by an exists-watch: the protocol cannot tell. A list that is null is refused, and
// nothing of it and behind it is armed.
func (v *Server) setWatches(c *Conn, op wire.Request) (a Answer, events []Event) {
	tell := func(t wire.EventType, path string) {
		if _, code := v.readable(c, path); code != wire.NoAuth || !behaviors.Of(v.cfg.Version).CatchUpNeedsRead {
			events = append(events, Event{c.ID, t, path})
		}
	}
	lists := []struct {
		paths []string
		arm   func(p string)
	}{
		{op.DataWatches, func(p string) {
			switch n := v.find(p); {
			case n == nil:
				tell(wire.NodeDeleted, p)
			case n.mzxid > op.RelativeZxid:
				tell(wire.NodeDataChanged, p)
			default:
				c.watches.add(watch{dataTable, p, once})
			}
		}},
		{op.ExistWatches, func(p string) {
			if v.find(p) != nil {
				tell(wire.NodeCreated, p)
			} else {
				c.watches.add(watch{dataTable, p, once})
			}
		}},
		{op.ChildWatches, func(p string) {
			switch n := v.find(p); {
			case n == nil:
				tell(wire.NodeDeleted, p)
			case n.pzxid > op.RelativeZxid:
				tell(wire.NodeChildrenChanged, p)
			default:
				c.watches.add(watch{childTable, p, once})
			}
		}},
		{op.PersistentWatches, func(p string) { c.watches.addPersistent(p, persistentWatch) }},
		{op.RecursiveWatches, func(p string) { c.watches.addPersistent(p, recursive) }},
	}
	if op.Op == wire.OpSetWatches {
		lists = lists[:3]
	}
	for _, l := range lists {
		if l.paths == nil {
			return refuse(wire.MarshallingError), events
		}
		for _, p := range l.paths {
			l.arm(p)
		}
	}
	return Answer{}, events
}

func (c *Conn) addWatch(op wire.Request) Answer {
	if op.Mode != wire.AddPersistent && op.Mode != wire.AddPersistentRecursive {
		return refuse(wire.MarshallingError)
	}
	m := persistentWatch
	if op.Mode == wire.AddPersistentRecursive {
		m = recursive
	}
	c.watches.addPersistent(string(op.Path), m)
	return Answer{}
}

// lookUpWatches answers whether there is a watch of the type, and removes it if asked to.
func (v *Server) lookUpWatches(c *Conn, op wire.Request) Answer {
	if !v.cfg.Version.KnowsWatcherType(op.WatcherType) {
		return refuse(wire.MarshallingError)
	}
	found := c.watches.ofType(string(op.Path), op.WatcherType)
	if len(found) == 0 {
		return refuse(wire.NoWatcher)
	}
	if op.Op == wire.OpRemoveWatches {
		for _, w := range found {
			delete(c.watches.set, w)
		}
	}
	return Answer{}
}
