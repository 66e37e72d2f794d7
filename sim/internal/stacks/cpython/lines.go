package cpython

// line returns the one that a frame is executing.
func (p *Interpreter) line(f *function, code, frame uint64) int {
	table, first := f.lines, f.firstLine
	switch {
	case p.minor >= 11:
		return first + inLocations(table, int(p.U64(frame+p.instruction)-code-p.bytecode)/2)
	case p.minor == 10:
		return first + inRanges(table, 2*int(int32(p.U32(frame+p.instruction))))
	}
	return first + inIncrements(table, int(int32(p.U32(frame+p.instruction))))
}

func (p *Interpreter) contentOf(bytes uint64) []byte {
	return p.Bytes(bytes+contentOfBytes, p.U64(bytes+sizeOfObject))
}

// countLocated returns how many instructions a table of inLocations describes.
func countLocated(table []byte) (n uint64) {
	for _, b := range table {
		if b&0x80 != 0 {
			n += uint64(b&7) + 1
		}
	}
	return n
}

// The functions below return how far an instruction is from the first line of its code.

// inIncrements reads pairs of bytes: how far the next line's code begins, and how far that line is.
func inIncrements(table []byte, offset int) (line int) {
	for ; len(table) >= 2 && int(table[0]) <= offset; table = table[2:] {
		offset -= int(table[0])
		line += int(int8(table[1]))
	}
	return line
}

// inRanges reads pairs of bytes: the length of a range of code, and how far its line is from the previous one.
func inRanges(table []byte, offset int) (line int) {
	const noLine = -128
	for ; len(table) >= 2 && offset >= 0; table = table[2:] {
		offset -= int(table[0])
		if int8(table[1]) != noLine {
			line += int(int8(table[1]))
		}
	}
	return line
}

// inLocations reads entries whose first byte alone has its top bit set. It has their kind, and their number of instructions.
func inLocations(table []byte, instruction int) (line int) {
	const sameLine, noColumns, long = 10, 13, 14
	for i := 0; i < len(table) && instruction >= 0; i++ {
		if table[i]&0x80 == 0 {
			continue
		}
		instruction -= int(table[i]&7) + 1
		switch kind := int(table[i] >> 3 & 15); {
		case kind == noColumns || kind == long:
			line += signedNumber(table[i+1:])
		case sameLine < kind && kind < noColumns:
			line += kind - sameLine
		}
	}
	return line
}

// signedNumber reads groups of six bits, the lowest first. The lowest bit is the sign.
func signedNumber(b []byte) int {
	const more = 64
	n := 0
	for i, part := range b {
		n |= int(part%more) << (6 * i)
		if part&more == 0 {
			break
		}
	}
	if n&1 != 0 {
		return -(n >> 1)
	}
	return n >> 1
}
