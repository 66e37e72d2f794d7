package tap

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// maxNames is how many children are kept of one reply.
const maxNames = 16

// annotateRequest keeps the arguments of the request that was recorded last, if the log has annotations. It keeps no credentials.
func (t *Tap) annotateRequest(r *wire.Request) {
	all := t.log.Annotations
	if all == nil || !t.guest || r.Op == wire.OpAuth || r.Op == wire.OpSASL {
		return
	}
	a := recorded.RequestDetail{Call: t.log.Ops[len(t.log.Ops)-1].Call}
	switch r.Op {
	case wire.OpMulti, wire.OpMultiRead:
		for i := range r.Ops {
			one := r.Ops[i].Request(r.Xid)
			a.Parts = append(a.Parts, partOf(&one))
		}
	default:
		a.Parts = []recorded.Part{partOf(r)}
	}
	all.Requests = append(all.Requests, a)
}

func partOf(r *wire.Request) recorded.Part {
	p := recorded.Part{Name: r.Op.String(), Data: history.Abridge(r.Data)}
	if r.Path != wire.NullString {
		p.Path = string(r.Path)
	}
	switch r.Op {
	case wire.OpCreate, wire.OpCreate2:
		p.Ephemeral = r.Flags&wire.FlagEphemeral != 0
	case wire.OpDelete, wire.OpSetData, wire.OpCheck:
		if version := r.Version; version >= 0 {
			p.Version = &version
		}
	}
	return p
}

// annotateReply adds the result to what annotateRequest has kept.
func (t *Tap) annotateReply(q request, r *wire.Reply) {
	a := t.log.Annotations.Request(t.log.Ops[q.handle].Call)
	if a == nil || len(a.Parts) == 0 {
		return
	}
	for i, result := range r.Results[:min(len(r.Results), len(a.Parts))] {
		if result.Err != wire.OK && result.Err != wire.RuntimeInconsistency { // which the operations after the failed one get
			a.Parts[i].Error = result.Err.String()
		}
		noteCreated(&a.Parts[i], result.Path)
	}
	if r.Err != wire.OK {
		return
	}
	p := &a.Parts[0]
	switch q.op {
	case wire.OpGetData:
		version := r.Stat.Version
		p.Data, p.Version = history.Abridge(r.Data), &version
	case wire.OpGetChildren, wire.OpGetChildren2:
		p.Children = slices.Clone(slices.Sorted(slices.Values(r.Children))[:min(len(r.Children), maxNames)])
		p.More = len(r.Children) - len(p.Children)
	default:
		noteCreated(p, r.Path)
	}
}

// noteCreated takes the path from a reply, because that of a sequential node has its number only there.
func noteCreated(p *recorded.Part, path wire.Path) {
	if path != "" && path != wire.NullString {
		p.Path = string(path)
	}
}
