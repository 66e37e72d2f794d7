package cpython

// layout has offsets in CPython's structures. A patch release keeps them.
type layout struct {
	// Where the lists begin.
	interpreters, threads uint64
	// In a thread's state. The native id came with 3.11.
	pthread, nativeID, frame uint64
	// In a frame. Before 3.11 its instruction is an index, and it has no owner.
	code, previous, instruction, variables, owner uint64
	// In a code object. Bytecode is where it has its instructions, from 3.11 on.
	file, name, firstLine, lines, bytecode uint64
	// The tuples that name its variables.
	names []uint64
	// The sizes of the headers of strings.
	ascii, unicode uint64
}

// layouts has the versions that do not publish their offsets, by minor version. The values are those of offsetof with their headers.
var layouts = map[int]layout{
	8: frameObjects(104, 360), 9: frameObjects(104, 360), 10: frameObjects(96, 352),
	11: {
		interpreters: 40, threads: 16, pthread: 152, nativeID: 160, frame: 56,
		code: 32, previous: 48, instruction: 56, variables: 72, owner: 69,
		file: 112, name: 128, firstLine: 72, lines: 136, bytecode: 184, names: []uint64{96}, ascii: 48, unicode: 72,
	},
	12: {
		interpreters: 40, threads: 72, pthread: 136, nativeID: 144, frame: 56,
		code: 0, previous: 8, instruction: 56, variables: 72, owner: 70,
		file: 112, name: 128, firstLine: 68, lines: 136, bytecode: 192, names: []uint64{96}, ascii: 40, unicode: 56,
	},
}

// frameObjects returns the layout of a version before 3.11.
func frameObjects(instruction, variables uint64) layout {
	return layout{
		interpreters: 32, threads: 8, pthread: 176, frame: 24,
		code: 32, previous: 24, instruction: instruction, variables: variables,
		file: 104, name: 112, firstLine: 40, lines: 120, names: []uint64{72, 80, 88}, ascii: 48, unicode: 72,
	}
}

// Offsets that all versions share.
const (
	typeOfObject, sizeOfObject = 8, 16
	contentOfCell              = 16
	contentOfBytes             = 32
	stateOfString              = 32

	previousThread, nextThread, interpreterOfThread = 0, 8, 16
)
