package checkers

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// heard is a reply that says how far its server was.
type heard struct {
	d *dialogue
	x *reply
}

// heard returns those replies, in the order in which clients got them.
func (c *court) heard() (all []heard) {
	for _, d := range c.dialogues {
		for i := range d.replies {
			if x := &d.replies[i]; x.ask != nil && !x.ask.getsNoZxid() {
				all = append(all, heard{d, x})
			}
		}
	}
	sorting.Func(all, func(a, b heard) int { return int(a.x.frame.Seq) - int(b.x.frame.Seq) })
	return all
}

// judgeSyncs judges that a server which answers a sync has all that anybody had been shown when it was
// asked for. What servers show that have no leader need never have been committed: it does not count.
func (c *court) judgeSyncs() {
	type shown struct {
		seq  uint64
		most wire.Zxid // so far
	}
	var all []shown
	most := wire.Zxid(0)
	for _, h := range c.heard() {
		if h.d.readOnly {
			continue
		}
		most = max(most, h.x.zxid)
		all = append(all, shown{h.x.frame.Seq, most})
		if h.x.ask.Op != wire.OpSync || replyCode(h.x) != wire.OK {
			continue
		}
		c.Threat(syncAnswered, 1)
		c.Examined(1)
		i, _ := slices.BinarySearchFunc(all, h.x.ask.frame.Seq, func(s shown, seq uint64) int { return int(s.seq) - int(seq) })
		if i > 0 && h.x.zxid < all[i-1].most {
			c.Find(syncFresh, "stale", outcome.Bug, []uint64{h.x.ask.frame.Seq, h.x.frame.Seq}, "the sync that %s sent to server %d at %s returned zxid %s, but a client had already seen %s",
				ClientName(h.d.client), h.d.server, h.x.ask.frame.At, h.x.zxid, all[i-1].most)
		}
	}
}

func replyCode(x *reply) wire.Code { return wire.DecodeReplyHeader(wire.NewDecoder(x.frame.Bytes)).Err }
