package linear

import (
	"encoding/binary"
	"fmt"
	"strings"
)

// subtree is what the nodes of a plant are at one moment: the number of a form for each, of eight bytes, so that it can be
// compared.
type subtree struct {
	*plant
	Forms string
}

// atFirst is a plant before the run.
func (p *plant) atFirst(n *nodes) subtree {
	t := subtree{p, strings.Repeat("\x00", len(p.paths)*width)}
	for place, path := range p.paths {
		if first := n.atFirst(path); first.There {
			t = t.with(place, first)
		}
	}
	return t
}

func (t subtree) at(place int) node {
	return t.forms[binary.BigEndian.Uint64([]byte(t.Forms[place*width:(place+1)*width]))]
}

// with gives a node another form. To number it, if it is new, changes nothing that was known before.
func (t subtree) with(place int, is node) subtree {
	number, known := t.number[is]
	if !known {
		number = int64(len(t.forms))
		t.forms, t.number[is] = append(t.forms, is), number
	}
	b := []byte(t.Forms)
	binary.BigEndian.PutUint64(b[place*width:], uint64(number))
	return subtree{t.plant, string(b)}
}

// children returns the places of those below a node that are there.
func (t subtree) children(place int) (there []int) {
	for _, child := range t.under[place] {
		if t.at(child).There {
			there = append(there, child)
		}
	}
	return there
}

// rooted reports whether a node can be what it is, beside those above and below it.
func (t subtree) rooted(place int) bool {
	if !t.at(place).There {
		return len(t.children(place)) == 0
	}
	parent := t.parent[place]
	return parent < 0 || t.at(parent).There && t.at(parent).Owner == 0
}

func (t subtree) String() string {
	var there []string
	for place, path := range t.paths {
		if n := t.at(place); n.There {
			there = append(there, fmt.Sprintf("%s %q (version %d)", path, n.Text, n.Version))
		}
	}
	return "[" + strings.Join(there, ", ") + "]"
}
