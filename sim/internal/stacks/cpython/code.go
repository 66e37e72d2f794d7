package cpython

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
)

// function is what does not change of a code object. Its parts lie on different pages, each of which costs a system call to read.
type function struct {
	identity  [4]uint64    // tells it from freed code at the same address
	site      history.Site // without a line
	lines     []byte
	firstLine int
	slots     int
}

// functionOf reads only the code object itself, if it has seen that before.
func (p *Interpreter) functionOf(code uint64) *function {
	name, file, lines, firstLine := p.U64(code+p.name), p.U64(code+p.file), p.U64(code+p.lines), p.U32(code+p.firstLine)
	identity := [4]uint64{name, file, lines, firstLine}
	if f := p.functions[code]; f != nil && f.identity == identity {
		return f
	}
	text := p.text(name)
	f := &function{
		identity: identity, site: frames.Python(text, p.text(file), 0),
		lines: slices.Clone(p.contentOf(lines)), firstLine: int(firstLine),
	}
	for _, names := range p.names {
		f.slots += int(p.U64(p.U64(code+names) + sizeOfObject))
	}
	if !strings.HasPrefix(text, "<module") { // that is freed with all its parts, and the next import may get the same addresses
		p.functions[code] = f
	}
	return f
}
