package witness

import (
	"iter"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// Stream judges the calls of a history that does not fit into memory. They come in the order in which they were
// made, as history.Log writes them, and are forgotten when so many have come behind them: behind. An answer that
// is later than that in the order of zxids leaves the verdict open. Watches and servers' facts are not judged.
func Stream(cfg Config, behind int, calls iter.Seq[*history.Op]) outcome.Check {
	examine := func(e *checkers.Evidence, r *checkers.Result) {
		w := &stream{replay: newReplay(cfg, e, r)}
		w.replay.acked = acked{}
		for op := range calls {
			w.take(*op)
			if len(w.waiting) >= 2*behind {
				w.settle(behind)
			}
		}
		w.settle(len(w.waiting))
		w.replay.reportThreats()
	}
	return checkers.New(Name, Rules(), examine).Check(&history.Log{})
}

// stream is a replay of which only the end is kept.
type stream struct {
	replay  *replay
	waiting []*step
	passed  wire.Zxid // of the last answer that was judged
}

// take takes in a call. Each is kept by itself, so that it can be forgotten by itself.
func (w *stream) take(op history.Op) {
	v := verbOf(op.Name)
	if op.Kind != history.Call || v == nothing {
		return
	}
	w.replay.steps, w.replay.loose = w.replay.steps[:0], w.replay.loose[:0]
	w.replay.call(&op, v, &frames{})
	for _, s := range w.replay.steps {
		w.waiting = append(w.waiting, &s)
		w.replay.acked = w.replay.acked.add(&s)
		w.replay.lives(&s)
	}
	for _, l := range w.replay.loose {
		w.replay.expect(&l)
	}
}

// settle judges so many of the answers that wait, the first in the order of zxids.
func (w *stream) settle(count int) {
	arrange(w.waiting, func(a, b **step) int { return (*a).compare(*b) })
	w.replay.acked.sort()
	behind := nothingBehind
	for _, s := range slices.Backward(w.waiting) {
		behind = s.look(behind)
	}
	for _, s := range w.waiting[:count] {
		if s.zxid < w.passed {
			w.replay.Undecided("the reply with zxid " + s.zxid.String() + " comes too late in the stream to be checked")
			continue
		}
		w.passed = s.zxid
		w.replay.judge(s)
	}
	w.waiting = slices.Delete(w.waiting, 0, count)
	w.forget()
}

// forget drops what no answer will be compared with: writes that were answered before all that wait were asked
// for, but for the newest of them, and nodes that are gone.
func (w *stream) forget() {
	first := checkers.Endless
	for _, s := range w.waiting {
		first = min(first, s.asked())
	}
	old := 0
	for old+1 < len(w.replay.acked) && w.replay.acked[old+1].at < first {
		old++
	}
	w.replay.acked = slices.Delete(w.replay.acked, 0, old)

	needed := map[*node]bool{}
	for _, n := range w.replay.nodes { //tidy:order-free it fills a set
		for ; (n.there != no || n.murky) && !needed[n]; n = n.parent {
			needed[n] = true
		}
	}
	for path, n := range w.replay.nodes { //tidy:order-free each is dropped by itself
		if !needed[n] {
			delete(w.replay.nodes, path)
		}
	}
}
