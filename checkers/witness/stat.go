package witness

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// about is what is known of a node's Stat beyond its version: of what it is itself, and of its children. It is all
// known or nothing, so whoever changes a node in a way that is not certain forgets it; the next answer has it again.
type about struct {
	history.Stat
	own, kin bool
}

// field is one number of a Stat. What is 0 where anything else is possible is not known.
type field struct {
	name string
	of   func(*history.Stat) int64
}

var (
	ownFields = []field{
		{"czxid", func(s *history.Stat) int64 { return int64(s.Czxid) }},
		{"mzxid", func(s *history.Stat) int64 { return int64(s.Mzxid) }},
		{"ephemeralOwner", func(s *history.Stat) int64 { return int64(s.EphemeralOwner) }},
		{"dataLength", func(s *history.Stat) int64 { return int64(s.DataLength) }},
	}
	aclFields = []field{
		{"aversion", func(s *history.Stat) int64 { return int64(s.Aversion) }},
	}
	timeFields = []field{
		{"ctime", func(s *history.Stat) int64 { return s.Ctime }},
		{"mtime", func(s *history.Stat) int64 { return s.Mtime }},
	}
	childFields = []field{
		{"pzxid", func(s *history.Stat) int64 { return int64(s.Pzxid) }},
		{"cversion", func(s *history.Stat) int64 { return int64(s.Cversion) }},
		{"numChildren", func(s *history.Stat) int64 { return int64(s.NumChildren) }},
	}
)

// judgeStat compares the Stat of an answer with what the changes before it have made of the node, and learns it.
func (w *replay) judgeStat(s *step, n *node) {
	d := s.detail()
	if d == nil || !s.told || d.Stat == (history.Stat{}) || n.exempt || n.there != yes {
		return
	}
	if n.own && len(n.doubts) == 0 && !w.unseen {
		w.compareStat(s, n, ownFields)
		if !n.guarded {
			w.compareStat(s, n, aclFields)
		}
		w.compareStat(s, n, slices.DeleteFunc(slices.Clone(timeFields), func(f field) bool { return f.of(&n.Stat) == 0 }))
	}
	if n.kin && w.allTold() && len(n.births) == 0 {
		w.compareStat(s, n, childFields)
	}
	n.about = about{Stat: d.Stat, own: true, kin: true}
}

// allTold reports whether nothing can have gone without anybody's word.
func (w *replay) allTold() bool { return w.txns != nil && !w.unseen }

func (w *replay) compareStat(s *step, n *node, fields []field) {
	for _, f := range fields {
		if is, due := f.of(&s.op.Detail.Stat), f.of(&n.Stat); is != due {
			w.Find(StatFields, f.name, outcome.Bug, []uint64{n.changed.seq(), s.seq()}, "%s with zxid %s and a Stat of %s with %s %s; expected %s", w.tell(s), s.zxid, n.path, f.name, number(is), number(due))
		}
	}
}

func number(n int64) string {
	if n > 1<<31 {
		return fmt.Sprintf("%#x", n)
	}
	return fmt.Sprint(n)
}

// millis is the time of a change, as far as servers tell it.
func (s *step) millis() int64 {
	if s.txn == nil {
		return 0
	}
	return s.txn.fact.Millis
}

// begun gives a new node its Stat.
func (w *replay) begun(s *step, n *node) {
	n.about = about{kin: true}
	if d := s.detail(); d != nil && !d.Mode.Idle() {
		n.own, n.Stat = true, history.Stat{Czxid: s.zxid, Mzxid: s.zxid, Pzxid: s.zxid, Ctime: s.millis(), Mtime: s.millis(), DataLength: int32(len(s.op.Text))}
		if d.Mode.Ephemeral() {
			n.EphemeralOwner = s.session
		}
	}
	n.Pzxid = s.zxid
	w.judgeStat(s, n)
}

// written gives a node the Stat behind a change of its data.
func (w *replay) written(s *step, n *node) {
	n.Mzxid, n.Mtime = s.zxid, s.millis()
	if text, known := s.data(); known {
		n.DataLength = int32(len(text))
	} else {
		n.own = false
	}
	w.judgeStat(s, n)
}

// family derives a parent's Stat after a change of its children from the one before. In an aged service, the first child
// that is created counts as many. Cversion is twice the children ever created minus the present ones, so it is -1 for a new root.
func (w *replay) family(s *step, p *node, before about, more int32) {
	if !before.kin || w.cfg.Aged && before.Cversion+before.NumChildren == 0 {
		return
	}
	p.kin, p.Pzxid, p.Cversion, p.NumChildren = true, s.zxid, before.Cversion+1, before.NumChildren+more
}
