package cpython

import (
	"regexp"
	"strconv"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// Interpreter is the CPython of one process.
type Interpreter struct {
	*remote.Memory
	layout
	types
	candidates           candidates
	isConfirmed          bool // the layout is built in, or a frame has fitted it
	minor                int
	runtime, runtimeSize uint64
	functions            map[uint64]*function    // by code object
	codes                map[uint64]history.Site // see Functions
}

const unknownPython = "its Python is not CPython 3.8 or later"

// types has the addresses of some built-in types.
type types struct{ cellType, codeType, stringType, bytesType, tupleType uint64 }

// release matches the name of the binary or the library, with the flags of a special build.
var release = regexp.MustCompile(`python3\.(\d+)([dt]*)`)

// Attach fails unless the process has loaded a CPython that can be read. Maps is the content of its /proc/PID/maps.
func Attach(m *remote.Memory, maps string) *Interpreter {
	library := remote.FindLibrary(maps, "python", "_PyRuntime")
	if library == nil {
		remote.Fail(unknownPython)
	}
	symbols := library.Symbols
	p := &Interpreter{
		Memory: m, runtime: symbols["_PyRuntime"], runtimeSize: library.Size,
		types:     types{symbols["PyCell_Type"], symbols["PyCode_Type"], symbols["PyUnicode_Type"], symbols["PyBytes_Type"], symbols["PyTuple_Type"]},
		functions: map[uint64]*function{}, codes: map[uint64]history.Site{},
	}
	named := release.FindStringSubmatch(library.Name)
	if symbols["Py_Version"] != 0 {
		p.minor = int(m.U64(symbols["Py_Version"]) >> 16 & 0xff)
	} else if named != nil {
		p.minor, _ = strconv.Atoi(named[1]) // too many digits give an unknown version
	}
	p.readLayout()
	return p
}

func (p *Interpreter) readLayout() {
	if p.minor >= firstPublishing {
		p.readPublished()
		return
	}
	if p.layout, p.isConfirmed = layouts[p.minor]; !p.isConfirmed {
		remote.Fail(unknownPython)
	}
}

// Minor returns the second number of its version.
func (p *Interpreter) Minor() int { return p.minor }

func (p *Interpreter) release() string { return "CPython 3." + strconv.Itoa(p.minor) }

func (p *Interpreter) failOfLayout() {
	remote.Fail("the frames of its %s have an unknown layout", p.release())
}

// HasThreads is false if the states of its threads cannot be found, as before the interpreter has started.
func (p *Interpreter) HasThreads() bool { return p.firstThread() != 0 }

// Check fails unless some thread has a frame that can be read. An empty stack alone may only mean that its thread runs no Python.
func (p *Interpreter) Check() {
	for state := p.firstThread(); state != 0; state = p.U64(state + nextThread) {
		if stack := p.framesFrom(p.currentFrame(state)); len(stack) > 0 {
			p.frameAt(stack[0])
			return
		}
	}
	remote.Fail("the threads of its %s cannot be found", p.release())
}

// Stack returns the frames of a thread, innermost first. Functions in C have none.
func (p *Interpreter) Stack(t remote.Thread) (all []remote.Frame) {
	for _, f := range p.framesOf(t) {
		all = append(all, p.frameAt(f))
	}
	return all
}

// Functions is a much cheaper Stack, without lines. It takes code at the address of freed code for that.
func (p *Interpreter) Functions(t remote.Thread) (all []remote.Frame) {
	for _, f := range p.framesOf(t) {
		code := p.U64(f + p.code)
		site, known := p.codes[code]
		if !known {
			site = p.frameAt(f).Site
			site.Line = 0
			p.codes[code] = site
		}
		all = append(all, remote.Frame{Site: site})
	}
	return all
}

// IsOwnLock reports whether an address is that of the global interpreter lock, or of another that no program sees.
func (p *Interpreter) IsOwnLock(address uint64) bool { return address-p.runtime < p.runtimeSize }

func (p *Interpreter) framesOf(t remote.Thread) []uint64 { return p.framesFrom(p.innermost(t)) }

func (p *Interpreter) framesFrom(innermost uint64) (addresses []uint64) {
	const ownedByC = 3 // and all above it
	for f := innermost; f != 0 && len(addresses) < remote.MaxFrames; f = p.U64(f + p.previous) {
		if p.minor < 11 || p.U8(f+p.owner) < ownedByC {
			addresses = append(addresses, f)
		}
	}
	return addresses
}

// firstThread returns the head of the list of thread states, or 0.
func (p *Interpreter) firstThread() uint64 {
	interpreter := p.U64(p.runtime + p.interpreters)
	if interpreter == 0 || p.threads == 0 && !p.findThreads(interpreter) {
		return 0
	}
	return p.U64(interpreter + p.threads)
}

// innermost takes the first state with a frame: a thread that has yet to start has its parent's ids, and none.
func (p *Interpreter) innermost(t remote.Thread) uint64 {
	const sizeOfPthread = 2048
	for state := p.firstThread(); state != 0; state = p.U64(state + nextThread) {
		hasID := p.nativeID != 0 && p.U64(state+p.nativeID) == uint64(t.ID)
		if !hasID && (t.ExitWord == 0 || t.ExitWord-p.U64(state+p.pthread) >= sizeOfPthread) {
			continue
		}
		if f := p.currentFrame(state); f != 0 {
			return f
		}
	}
	return 0
}

func (p *Interpreter) currentFrame(state uint64) uint64 {
	f := p.U64(state + p.frame)
	switch p.minor { // these point to a structure on the stack of C
	case 11:
		return p.U64(f + 8)
	case 12:
		return p.U64(f)
	}
	return f
}

// untagged clears the bits in which 3.14 and later say whether a reference is borrowed.
func untagged(reference uint64) uint64 { return reference &^ 3 }

func (p *Interpreter) frameAt(address uint64) remote.Frame {
	code := untagged(p.U64(address + p.code))
	if p.ClassOf(code) != p.codeType {
		p.failOfLayout()
	}
	if !p.isConfirmed {
		p.confirm(address, code)
	}
	function := p.functionOf(code)
	f := remote.Frame{Site: function.site, Variables: address + p.variables, Slots: function.slots}
	f.Line = p.line(function, code, address)
	return f
}

// Argument returns a variable of a frame, or 0 if it has none there. The arguments come first.
func (p *Interpreter) Argument(f remote.Frame, i int) uint64 {
	if i >= f.Slots {
		return 0
	}
	object := untagged(p.U64(f.Variables + 8*uint64(i)))
	if p.ClassOf(object) == p.cellType {
		return p.U64(object + contentOfCell)
	}
	return object
}

// ClassOf returns the type of an object, or 0 if there is no memory at that address.
func (p *Interpreter) ClassOf(object uint64) uint64 {
	if object == 0 || !p.IsMapped(object+typeOfObject) {
		return 0
	}
	return p.U64(object + typeOfObject)
}

// text reads a compact string, as all names in a code object are.
func (p *Interpreter) text(s uint64) string {
	const isASCII = 1 << 6
	state, length := p.U8(s+stateOfString), p.U64(s+sizeOfObject)
	if state&isASCII != 0 {
		return string(p.Bytes(s+p.ascii, length))
	}
	width := max(state>>2&7, 1)
	var runes []rune
	for b := p.Bytes(s+p.unicode, length*width); len(b) > 0; b = b[width:] {
		var r rune
		for i, part := range b[:width] {
			r |= rune(part) << (8 * i)
		}
		runes = append(runes, r)
	}
	return string(runes)
}
