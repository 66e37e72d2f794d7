package isolation

import (
	"fmt"
	"strings"
)

// explain turns a cycle into an anomaly.
func (c *checker) explain(kind Kind, cycle []edge, keys []key) Anomaly {
	a := Anomaly{Type: Type{Kind: kind}}
	var path strings.Builder
	for i, e := range cycle {
		a.Txns = append(a.Txns, int(e.from.txn))
		a.Edges = append(a.Edges, c.explainEdge(e, i+1, (i+1)%len(cycle)+1, keys))
		switch e.dependency {
		case RealTime:
			a.RealTime = true
		case Session:
			a.Session = true
		default:
			a.Keys = append(a.Keys, c.at(e.from).Key)
		}
		fmt.Fprintf(&path, "T%d -%s-> ", i+1, e.dependency)
	}
	a.Summary = fmt.Sprintf("each of %d transactions must precede the next, in the cycle %sT1", len(cycle), &path)
	return a
}

// explainEdge says why the transaction with the number from precedes that with the number to.
func (c *checker) explainEdge(e edge, from, to int, keys []key) Edge {
	x := Edge{Dependency: e.dependency}
	if e.dependency == RealTime {
		x.Sentence = fmt.Sprintf("T%d completed before T%d began", from, to)
		return x
	}
	if e.dependency == Session {
		x.Sentence = fmt.Sprintf("one process ran T%d and then T%d", from, to)
		return x
	}
	name := c.at(e.from).Key
	x.Key = c.name(name)
	switch e.dependency {
	case WR:
		x.Sentence = fmt.Sprintf("%s, and saw T%d's append of %s", c.didRead(to, e.to), from, c.valueOf(e.from))
	case RW:
		x.Sentence = fmt.Sprintf("%s, and missed T%d's append of %s", c.didRead(from, e.from), to, c.valueOf(e.to))
	default:
		k := &keys[c.keyIndex[name]]
		proof := fmt.Sprintf("it was read as %s, without %s", c.list(k.longest), c.valueOf(e.to))
		if at, found := k.positionOf(c.at(e.to).Value); found {
			proof = "a read of it begins with " + c.list(k.longest[:at+1])
		}
		x.Sentence = fmt.Sprintf("T%d appended %s to key %s after T%d appended %s: %s", to, c.valueOf(e.to), x.Key, from, c.valueOf(e.from), proof)
	}
	return x
}

// positionOf returns the index of a value in the longest list. A cycle may ask that for each of its values.
func (k *key) positionOf(value int) (at int, found bool) {
	if k.positions == nil {
		k.positions = make(map[int]int, len(k.longest))
		for i, v := range k.longest {
			k.positions[v] = i
		}
	}
	at, found = k.positions[value]
	return at, found
}
