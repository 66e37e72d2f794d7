package prep

import (
	"strings"

	"github.com/zoobreak/zoobreak/node/acl"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// Request is a write, with who asks.
type Request struct {
	*wire.Request
	Session   wire.SessionID // 0: the server itself
	Asker     uint64         // the connection, among those of all servers
	Who       []acl.Identity
	Malformed bool  // its body is: only the header means anything
	Local     bool  // only its own server knows the session
	Millis    int64 // what the leader's calendar says; deleteContainer asks
}

// Prepare returns the transaction of a request, or that of the error that refuses it. The
// transaction has no zxid yet; it is not outstanding before Note.
func (v *View) Prepare(q Request) tree.Txn {
	x := tree.Txn{Session: q.Session, Xid: q.Xid, Asker: q.Asker}
	if q.Malformed {
		return refused(x, wire.MarshallingError)
	}
	switch q.Op {
	case wire.OpMulti:
		return v.multi(x, q)
	case wire.OpReconfig:
		return v.reconfig(x, q)
	case wire.OpCloseSession:
		x.Op, x.Deletes = wire.OpCloseSession, v.Ephemerals(q.Session)
		return x
	}
	return v.one(x, q)
}

func refused(x tree.Txn, c wire.Code) tree.Txn {
	return tree.Txn{Session: x.Session, Xid: x.Xid, Asker: x.Asker, Op: wire.OpError, Code: c}
}

// one judges an operation that a multi may hold, or setACL or deleteContainer.
func (v *View) one(x tree.Txn, q Request) tree.Txn {
	if c := v.judge(&x, q); c != wire.OK {
		return refused(x, c)
	}
	return x
}

func (v *View) judge(x *tree.Txn, q Request) wire.Code {
	if q.Path == wire.NullString {
		return wire.MarshallingError // ZooKeeper runs into it
	}
	switch q.Op {
	case wire.OpCreate, wire.OpCreate2, wire.OpCreateContainer, wire.OpCreateTTL:
		return v.create(x, q)
	case wire.OpDelete:
		return v.delete(x, q)
	case wire.OpDeleteContainer:
		return v.deleteContainer(x, q)
	case wire.OpSetData:
		return v.setData(x, q)
	case wire.OpSetACL:
		return v.setACL(x, q)
	case wire.OpCheck:
		return v.check(x, q)
	}
	return wire.Unimplemented
}

// multi (A28.32) judges its operations in order. The first that fails makes all of them errors, and
// the transaction takes a zxid all the same (A8).
func (v *View) multi(x tree.Txn, q Request) tree.Txn {
	x.Op = wire.OpMulti
	for i := range q.Ops {
		if !inMulti(q.Ops[i].Type) {
			return refused(x, wire.MarshallingError)
		}
	}
	failed := wire.OK
	v.try(func() (ok bool) {
		for i := range q.Ops {
			part := q.Ops[i].Request(q.Xid)
			op := v.one(tree.Txn{}, Request{Request: &part, Session: q.Session, Who: q.Who, Local: q.Local})
			x.Ops = append(x.Ops, op)
			if failed = op.Code; failed != wire.OK {
				return false
			}
			v.note(&x, &x.Ops[i])
		}
		return true
	})
	if failed != wire.OK {
		done := x.Ops[:len(x.Ops)-1]
		x.Ops = failures(len(q.Ops), len(done), failed)
		if v.cfg.Bugs.Has(bugs.MultiInParts) {
			copy(x.Ops, done)
		}
	}
	return x
}

func inMulti(op wire.OpCode) bool {
	switch op {
	case wire.OpCreate, wire.OpCreate2, wire.OpCreateContainer, wire.OpCreateTTL, wire.OpDelete, wire.OpSetData, wire.OpCheck:
		return true
	}
	return false
}

// failures is what a multi becomes of which one operation was refused: nothing is wrong
// with those before it, and those behind it were not looked at.
func failures(n, failed int, c wire.Code) []tree.Txn {
	ops := make([]tree.Txn, n)
	for i := range ops {
		ops[i].Op = wire.OpError
		if i > failed {
			ops[i].Code = wire.RuntimeInconsistency
		}
	}
	ops[failed].Code = c
	return ops
}

// reconfig looks at who asks last, as in ZooKeeper: whoever may not change the members is
// told first what else is wrong with the change.
func (v *View) reconfig(x tree.Txn, q Request) tree.Txn {
	switch {
	case !v.cfg.Reconfig:
		return refused(x, wire.ReconfigDisabled)
	case v.cfg.Standalone:
		return refused(x, wire.Unimplemented)
	}
	text, c := v.cfg.Ensemble.Reconfigure(q.Reconfig)
	switch {
	case c != wire.OK:
		return refused(x, c)
	case !v.allowed(v.at(tree.ConfigPath), wire.PermWrite, q) && !v.cfg.Bugs.Has(bugs.AnybodyReconfigures):
		return refused(x, wire.NoAuth)
	}
	x.Op, x.Path, x.Data, x.Version = wire.OpReconfig, tree.ConfigPath, []byte(text), -1
	return x
}

func (v *View) allowed(r record, perms int32, q Request) bool {
	return v.cfg.ACL.Allowed(r.acl, perms, q.Who)
}

// split returns the path above, as ZooKeeper cuts it: "" is the root's. It is not ok if
// there is none.
func split(p wire.Path) (above wire.Path, ok bool) {
	slash := strings.LastIndexByte(string(p), '/')
	if slash < 0 || strings.IndexByte(string(p), 0) >= 0 {
		return "", false
	}
	return p[:slash], true
}

func (v *View) delete(x *tree.Txn, q Request) wire.Code {
	above, ok := split(q.Path)
	if !ok || reserved(q.Path) {
		return wire.BadArguments
	}
	parent := v.at(above)
	switch {
	case !parent.exists:
		return wire.NoNode
	case !v.allowed(parent, wire.PermDelete, q):
		return wire.NoAuth
	}
	r := v.at(q.Path)
	switch {
	case !r.exists:
		return wire.NoNode
	case q.Version != -1 && q.Version != r.version:
		return wire.BadVersion
	case r.children > 0:
		return wire.NotEmpty
	}
	x.Op, x.Path = wire.OpDelete, q.Path
	return wire.OK
}

func reserved(p wire.Path) bool {
	switch p {
	case "", tree.Root, tree.OwnRoot, tree.QuotaRoot, tree.ConfigPath:
		return true
	}
	return false
}

// deleteContainer is what the server asks of itself, of containers and TTL nodes that were
// due in the tree, and are judged again by what is outstanding (A16). That may be another
// node by then: (1) a client deletes an emptied container, and creates a persistent node in
// its place; (2) both are proposed, and the tree still has the container when the server
// looks; (3) the deletion comes behind both, and takes what was acknowledged. ZooKeeper's
// check stops at ephemeral nodes, and lets this one go. Clients are refused: ZooKeeper takes
// all the bytes of their request for a path, the length of the path included, and that is none.
func (v *View) deleteContainer(x *tree.Txn, q Request) wire.Code {
	r := v.at(q.Path)
	switch {
	case q.Session != 0:
		return wire.BadArguments
	case !r.exists:
		return wire.NoNode
	case r.children > 0:
		return wire.NotEmpty
	case !r.due(tree.Passing{NowMillis: q.Millis, NeverUsedMillis: v.cfg.NeverUsedMillis}) && (r.ephemeral() != 0 || !v.cfg.Bugs.Has(bugs.ReapsWhatFollowed)):
		return wire.BadVersion
	}
	x.Op, x.Path = wire.OpDeleteContainer, q.Path
	return wire.OK
}

func (v *View) setData(x *tree.Txn, q Request) wire.Code {
	if !q.Path.Valid() {
		return wire.BadArguments
	}
	r := v.at(q.Path)
	switch {
	case !r.exists:
		return wire.NoNode
	case !v.allowed(r, wire.PermWrite, q):
		return wire.NoAuth
	case v.malformedQuota(q.Path, q.Data):
		return wire.BadArguments
	case v.cfg.EnforceQuota && v.tree.Node(q.Path) == nil && v.cfg.Bugs.Has(bugs.QuotaAsApplied):
		return wire.NoNode // Z56: it looks in the tree for what the data was
	case v.exceeds(q.Path, 0, len(q.Data)-len(r.data)):
		return wire.QuotaExceeded
	case q.Version != -1 && q.Version != v.compared(q.Path, r):
		return wire.BadVersion
	}
	x.Op, x.Path, x.Data, x.Version = wire.OpSetData, q.Path, q.Data, v.cfg.nextVersion(r)
	return wire.OK
}

// compared is the version that a setData is held against.
func (v *View) compared(p wire.Path, r record) int32 {
	if n := v.tree.Node(p); n != nil && v.cfg.Bugs.Has(bugs.ComparesWithApplied) {
		return n.Version() // the bug: who comes second finds what the first has found
	}
	return r.version
}

func (v *View) setACL(x *tree.Txn, q Request) wire.Code {
	if !q.Path.Valid() {
		return wire.BadArguments
	}
	list, ok := v.cfg.ACL.Fix(q.ACL, q.Who)
	if !ok {
		return wire.InvalidACL
	}
	r := v.at(q.Path)
	switch {
	case !r.exists:
		return wire.NoNode
	case !v.allowed(r, wire.PermAdmin, q):
		return wire.NoAuth
	case q.Version != -1 && q.Version != r.aversion:
		return wire.BadVersion
	}
	x.Op, x.Path, x.ACL, x.Version = wire.OpSetACL, q.Path, list, r.aversion+1
	return wire.OK
}

func (v *View) check(x *tree.Txn, q Request) wire.Code {
	if !q.Path.Valid() {
		return wire.BadArguments
	}
	r := v.at(q.Path)
	switch {
	case !r.exists:
		return wire.NoNode
	case !v.allowed(r, wire.PermRead, q):
		return wire.NoAuth
	case q.Version != -1 && q.Version != r.version:
		return wire.BadVersion
	}
	x.Op, x.Path = wire.OpCheck, q.Path
	return wire.OK
}
