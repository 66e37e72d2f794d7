package cpython

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// From 3.13 on, _PyRuntime begins with _Py_DebugOffsets. That has a group of words for each structure: its size, and then the offsets
// of some of its fields. The words have no names, and each release inserts more. So a group is recognized by its shape, and an
// offset without a certain place in its group by what the process has there. What fits neither way is an error, and never a guess.

const (
	firstPublishing = 13
	cookie          = "xdebugpy"
	maxWords        = 256 // 3.15 has 114
)

// Indexes of words in the table.
const (
	freeThreadedWord = 2
	interpretersWord = 5
)

// candidates has the published offsets among which the running interpreter shows the right ones.
type candidates struct{ ofInterpreter, ofThread []uint64 }

// readPublished sets the layout, except for what findThreads sets.
func (p *Interpreter) readPublished() {
	if string(p.Bytes(p.runtime, uint64(len(cookie)))) != cookie {
		remote.Fail("its %s does not publish its offsets", p.release())
	}
	words := make([]uint64, maxWords)
	for i := range words {
		words[i] = p.U64(p.runtime + 8*uint64(i))
	}
	if words[freeThreadedWord] != 0 {
		remote.Fail("its %s is a free-threaded build", p.release())
	}
	var known bool
	if p.layout, p.candidates, known = parseTable(words); !known {
		remote.Fail("its %s publishes its offsets in an unknown form", p.release())
	}
}

// parseTable reports whether it has found the groups of threads, frames and code objects, in that order.
func parseTable(words []uint64) (_ layout, _ candidates, known bool) {
	thread := findGroup(words, interpretersWord+1, 5, isThreadGroup)
	frame := findGroup(words, thread+5, 6, isFrameGroup)
	code := findGroup(words, frame+6, 10, isCodeGroup)
	if code == len(words) {
		return layout{}, candidates{}, false
	}
	f, c := words[frame:], words[code:]
	l := layout{
		interpreters: words[interpretersWord], frame: words[thread+4],
		previous: f[1], code: f[2], instruction: f[3], variables: f[4], owner: f[5],
		file: c[1], name: c[3], lines: c[4], firstLine: c[5], names: []uint64{c[7]}, bytecode: c[9],
		ascii: 40, unicode: 56,
	}
	return l, candidates{ofInterpreter: words[interpretersWord+1 : thread], ofThread: words[thread+5 : frame]}, true
}

// findGroup returns the index of the first group that fits, or len(words). It looks only at the first n words of each.
func findGroup(words []uint64, from, n int, fits func(size uint64, offsets []uint64) bool) int {
	for i := from; i+n <= len(words); i++ {
		size, offsets := words[i], words[i+1:i+n]
		areDistinct := len(slices.Compact(sorting.Sorted(slices.Values(offsets)))) == len(offsets)
		if areDistinct && slices.Max(offsets) < size && fits(size, offsets) {
			return i
		}
	}
	return len(words)
}

// isThreadGroup takes the previous state, the next one, the interpreter and the current frame.
func isThreadGroup(_ uint64, offsets []uint64) bool {
	return slices.Equal(offsets[:3], []uint64{previousThread, nextThread, interpreterOfThread})
}

// isFrameGroup takes the previous frame, the code, the instruction, the variables and the owner. The variables end the structure.
func isFrameGroup(size uint64, offsets []uint64) bool {
	return areAligned(offsets[:4]) && offsets[3] == size-8
}

// isCodeGroup takes the file, two names, the lines, the first line, a count, the variables' names and kinds, and the instructions.
// Those end the structure.
func isCodeGroup(size uint64, offsets []uint64) bool {
	return areAligned(offsets[:4]) && areAligned(offsets[6:]) && offsets[8] == size-8
}

func areAligned(offsets []uint64) bool {
	return !slices.ContainsFunc(offsets, func(o uint64) bool { return o%8 != 0 })
}

// findThreads sets where an interpreter has its threads, and where those have their ids. It fails while there is no thread yet.
func (p *Interpreter) findThreads(interpreter uint64) (found bool) {
	for _, threads := range p.candidates.ofInterpreter {
		first := p.wordAt(interpreter + threads)
		if p.wordAt(first+interpreterOfThread) != interpreter || p.wordAt(first+previousThread) != 0 {
			continue
		}
		for state := first; state != 0; state = p.U64(state + nextThread) {
			if p.findIDs(state) {
				p.threads = threads
				return true
			}
		}
	}
	return false
}

// findIDs looks for a pthread_t that is published just before an id of Linux.
func (p *Interpreter) findIDs(state uint64) (found bool) {
	const maxID = 1 << 22
	offsets := p.candidates.ofThread
	for i := 0; i+1 < len(offsets); i++ {
		pthread, id := p.wordAt(state+offsets[i]), p.wordAt(state+offsets[i+1])
		if id > 0 && id <= maxID && p.isPthread(pthread, uint32(id)) {
			p.pthread, p.nativeID = offsets[i], offsets[i+1]
			return true
		}
	}
	return false
}

// isPthread reports whether an address is the pthread_t of a thread. That begins with its own address, except in glibc on arm64,
// where it is known by the thread's id.
func (p *Interpreter) isPthread(address uint64, id uint32) bool {
	const idWithin = 256
	if address == 0 {
		return false
	}
	for at := address; at < address+idWithin; at += 8 {
		if uint32(p.wordAt(at)) == id {
			return true
		}
	}
	return p.wordAt(address) == address
}

// wordAt returns 0 for an address at which there is no word.
func (p *Interpreter) wordAt(address uint64) uint64 {
	if address%8 != 0 || !p.IsMapped(address) {
		return 0
	}
	return p.U64(address)
}

// confirm fails unless a frame and its code are consistent under the layout. The table says nothing of how strings and lines are encoded.
func (p *Interpreter) confirm(frame, code uint64) {
	instructions, lines := p.U64(code+sizeOfObject), p.U64(code+p.lines)
	hasNames := p.isText(p.U64(code+p.name)) && p.isText(p.U64(code+p.file)) && p.ClassOf(p.U64(code+p.names[0])) == p.tupleType
	hasLines := p.ClassOf(lines) == p.bytesType && countLocated(p.contentOf(lines)) == instructions
	isInCode := p.U64(frame+p.instruction)-code-p.bytecode <= 2*instructions
	if !hasNames || !hasLines || !isInCode {
		p.failOfLayout()
	}
	p.isConfirmed = true
}

// isText reports whether an object is a string that reads as a name.
func (p *Interpreter) isText(object uint64) bool {
	if p.ClassOf(object) != p.stringType {
		return false
	}
	text := p.text(object)
	return utf8.ValidString(text) && !strings.ContainsFunc(text, unicode.IsControl)
}
