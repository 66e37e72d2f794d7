package contract

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// plainRequests are the requests of the calls that have no arguments but a path.
var plainRequests = map[string]wire.Request{
	"get": {Op: wire.OpGetData}, "getw": {Op: wire.OpGetData, Watch: true},
	"exists": {Op: wire.OpExists}, "existsw": {Op: wire.OpExists, Watch: true},
	"children": {Op: wire.OpGetChildren2}, "childrenw": {Op: wire.OpGetChildren2, Watch: true},
	"acl": {Op: wire.OpGetACL}, "sync": {Op: wire.OpSync}, "ephemerals": {Op: wire.OpGetEphemerals}, "descendants": {Op: wire.OpGetAllChildrenNumber},
	"config": {Op: wire.OpGetData, Path: configPath}, "configw": {Op: wire.OpGetData, Path: configPath, Watch: true},
	"whoami": {Op: wire.OpWhoAmI, Path: "/"}, "close": {Op: wire.OpCloseSession, Path: "/"},
}

const configPath = "/zookeeper/config"

// requestOf returns the request that a call must become, or nil if its arguments are invalid.
func requestOf(op *history.Op) *wire.Request {
	d := cmp.Or(op.Detail, &history.Detail{})
	r := plainRequests[op.Name]
	switch op.Name {
	case "create", "delete", "set":
		part, valid := changeOf(&history.Part{Name: op.Name, Path: op.Path, Text: op.Text, Detail: *d})
		if r = part.Request(0); r.Op == wire.OpCreate {
			r.Op = wire.OpCreate2
		}
		return validIf(valid, r)
	case "multi", "multiread":
		return multiOf(op.Name, d.Parts)
	case "reconfig":
		return reconfigOf(d.Names)
	case "addauth":
		return &wire.Request{Op: wire.OpAuth, Scheme: op.Text}
	case "setacl":
		r = wire.Request{Op: wire.OpSetACL, ACL: aclOf(d.Entries), Version: d.Needs}
	case "addwatch":
		if r = (wire.Request{Op: wire.OpAddWatch, Mode: wire.AddPersistent}); d.Mode.Recursive() {
			r.Mode = wire.AddPersistentRecursive
		}
	}
	r.Path = cmp.Or(r.Path, op.Path)
	return validIf(r.Path.Valid(), r)
}

func validIf(valid bool, r wire.Request) *wire.Request {
	if !valid {
		return nil
	}
	return &r
}

var createFlags = map[history.Mode]int32{
	"persistent sequential": wire.FlagSequential, "ephemeral": wire.FlagEphemeral, "ephemeral sequential": wire.FlagEphemeral | wire.FlagSequential,
	"container": wire.FlagContainer, "persistent ttl": wire.FlagTTL, "persistent sequential ttl": wire.FlagTTLSequential,
}

// changeOf returns one operation of a write, and whether it is valid.
func changeOf(p *history.Part) (o wire.Op, valid bool) {
	o = wire.Op{Path: p.AskedPath(p.Path), Data: []byte(p.Text), Version: p.Needs}
	if p.Name != "create" {
		o.Type, valid = map[string]wire.OpCode{"delete": wire.OpDelete, "set": wire.OpSetData, "check": wire.OpCheck}[p.Name]
		return o, valid && o.Path.Valid()
	}
	o.Type, o.Flags, o.TTLMillis, o.ACL = wire.OpCreate, createFlags[p.Mode], p.TTLMillis, aclOf(p.Entries)
	if o.ACL == nil {
		o.ACL = wire.WorldACL(wire.PermAll)
	}
	switch o.Flags {
	case wire.FlagContainer:
		o.Type = wire.OpCreateContainer
	case wire.FlagTTL, wire.FlagTTLSequential:
		o.Type = wire.OpCreateTTL
	}
	name := o.Path
	if p.Mode.Sequential() {
		name += "0"
	}
	return o, name.Valid() && (o.Type == wire.OpCreateTTL) == (o.TTLMillis > 0)
}

func multiOf(name string, parts []history.Part) *wire.Request {
	r := wire.Request{Op: wire.OpMulti}
	for i := range parts {
		o, valid := changeOf(&parts[i])
		if name == "multiread" {
			r.Op, o = wire.OpMultiRead, wire.Op{Path: parts[i].Path}
			o.Type, valid = map[string]wire.OpCode{"get": wire.OpGetData, "children": wire.OpGetChildren}[parts[i].Name]
		}
		if r.Ops = append(r.Ops, o); !valid || !o.Path.Valid() && !parts[i].Mode.Sequential() {
			return nil
		}
	}
	return &r
}

// reconfigOf takes the servers that join, those that leave, all members, and the version.
func reconfigOf(args []string) *wire.Request {
	if len(args) != 4 {
		return nil
	}
	version, _ := strconv.ParseInt(args[3], 10, 64)
	return &wire.Request{Op: wire.OpReconfig, Reconfig: &wire.Reconfig{
		Joining: cmp.Or(args[0], wire.NullString), Leaving: cmp.Or(args[1], wire.NullString), NewMembers: cmp.Or(args[2], wire.NullString), Config: wire.Zxid(version),
	}}
}

func aclOf(grants []history.Grant) (acl []wire.ACL) {
	for _, g := range grants {
		acl = append(acl, wire.ACL{Perms: int32(g.Perms), Scheme: g.Scheme, ID: g.ID})
	}
	return acl
}

// wrongReply says how the result of a call differs from its reply, if it does.
func (x *call) wrongReply() string {
	op, reply, d := x.op, x.reply, cmp.Or(x.op.Detail, &history.Detail{})
	code, refused := reply.Err, -1
	if x.want.Op == wire.OpMulti {
		if refused = slices.IndexFunc(reply.Results, func(r wire.Result) bool { return r.Err != wire.OK }); refused >= 0 {
			code = reply.Results[refused].Err
		}
	}
	switch {
	case x.want.Op == wire.OpCloseSession, x.want.Op == wire.OpExists && code == wire.NoNode:
		return unless(op.Status == history.OK && op.Text != "true", "the reply says otherwise")
	case op.Code != code || (op.Status == history.OK) != (code == wire.OK) || op.Zxid != max(reply.Zxid, 0):
		return "the reply has another code or zxid"
	case code == wire.OK:
		return unless(x.returnsReply(d), "the reply has other contents")
	case (op.Status == history.Unknown) != (x.interrupted.seq != 0 && x.want.Op.IsWrite()):
		return "a refused write has an unknown outcome if, and only if, an earlier attempt got no reply"
	}
	return unless(refused < 0 || refused < len(d.Parts) && d.Parts[refused].Code == code, "another operation was refused")
}

// returnsReply reports whether a successful call returned the contents of its reply.
func (x *call) returnsReply(d *history.Detail) bool {
	op, reply := x.op, x.reply
	same := true
	switch x.want.Op {
	case wire.OpCreate2, wire.OpCreateContainer, wire.OpCreateTTL:
		same = op.Path == reply.Path
	case wire.OpGetData, wire.OpReconfig:
		same = op.Text == string(reply.Data)
	case wire.OpExists:
		same = op.Text == "true"
	case wire.OpGetChildren2, wire.OpGetEphemerals:
		same = sameNames(op.Names(), reply.Children)
	case wire.OpGetACL:
		same = slices.Equal(aclOf(d.Entries), reply.ACL)
	case wire.OpGetAllChildrenNumber:
		same = op.Value == int64(reply.Count)
	case wire.OpWhoAmI:
		same = slices.EqualFunc(d.Entries, reply.Identities, func(g history.Grant, who wire.ClientInfo) bool { return g.Scheme == who.Scheme && g.ID == who.User })
	case wire.OpMulti, wire.OpMultiRead:
		same = slices.EqualFunc(d.Parts, reply.Results, sameResult)
	}
	return same && d.Stat == history.Stat(reply.Stat)
}

func sameResult(p history.Part, r wire.Result) bool {
	switch {
	case r.Type == wire.OpError || p.Code != wire.OK:
		return p.Code == r.Err
	case p.Name == "create" && p.Path != r.Path, p.Name == "get" && p.Text != string(r.Data), p.Name == "children" && !sameNames(p.Names, r.Children):
		return false
	}
	return p.Stat == history.Stat(r.Stat)
}

func sameNames(sorted, names []string) bool {
	return slices.Equal(sorted, sorting.Sorted(slices.Values(names)))
}
