package plots

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// beliefs shows each hold of a lock, and each term of a leader.
func (b *builder) beliefs(log *history.Log) {
	for _, h := range held.Of(log).Holds() {
		k := belief
		if h.Election {
			k = elected
		}
		b.addNamed(k, sourceOf(h.Client), h.At, h.EndAt, h.Name)
	}
}
