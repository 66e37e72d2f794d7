package host

import (
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/node"
)

// translate turns the saves in flight into disk operations, from where it got to. Neighbouring
// appends become one write and one sync; everything else keeps its place, because the order is
// what the protocol's safety rests on. It stops behind a leader's snapshot, which is written in
// chunks, and goes on when that is whole.
func (h *Host) translate() (ops []disk.Op) {
	txns := h.appends[:0]
	flush := func() {
		if len(txns) > 0 {
			ops = join(ops, h.files.Append(txns))
			clear(txns)
			h.appends, txns = txns[:0], txns[:0]
		}
	}
	for ; h.translated.save < len(h.inflight); h.translated = (position{save: h.translated.save + 1}) {
		for all := h.inflight[h.translated.save].Ops; h.translated.op < len(all); {
			op := &all[h.translated.op]
			h.translated.op++
			if op.Kind == node.AppendTxn {
				txns = append(txns, op.Txn)
				continue
			}
			flush()
			ops = join(ops, h.one(op))
			if h.files.Installing() {
				return ops
			}
		}
	}
	flush()
	return ops
}

// join appends more to ops, without a copy if ops is empty.
func join(ops, more []disk.Op) []disk.Op {
	if len(ops) == 0 {
		return more
	}
	return append(ops, more...)
}

// position is an operation of a save.
type position struct{ save, op int }

func (h *Host) one(op *node.SaveOp) []disk.Op {
	switch op.Kind {
	case node.SetAcceptedEpoch:
		return h.files.AcceptedEpoch(op.Epoch)
	case node.SetCurrentEpoch:
		return h.files.CurrentEpoch(op.Epoch)
	case node.TakeSnapshot:
		return h.files.BeginSnapshot(op.State) // pump goes on with it
	case node.InstallSnapshot:
		return h.files.BeginInstall(op.State) // as well
	case node.SetConfig:
		return h.files.Configuration([]byte(op.Text))
	case node.TruncateLog:
		return h.files.Truncate(op.Zxid)
	}
	panic("host: a save operation of unknown kind")
}
