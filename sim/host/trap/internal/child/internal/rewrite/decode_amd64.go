package rewrite

import "strings"

// instruction is what must be known of one to move it.
type instruction struct {
	code   []byte
	opcode int // the offset of its first byte after the prefixes
	// relative is the offset of an operand that counts from the next instruction, and 0 if there is none.
	relative  int
	branches  bool // that operand is the target of a jump or call, and ends the instruction
	hidesCore bool // see Options
}

// The operands of each opcode, in rows of 16:
//
//	.  none              m  ModRM             b  a byte            B  ModRM and a byte
//	w  two bytes         e  three bytes       z  two or four       Z  ModRM and two or four
//	v  two, four or eight bytes               a  an address        t  ModRM, and a constant if it is TEST
//	j  a short branch    J  a long branch     x  invalid, or a prefix that is dealt with before
const (
	oneByteOperands = "" +
		"mmmmbzxxmmmmbzxx" + "mmmmbzxxmmmmbzxx" + "mmmmbzxxmmmmbzxx" + "mmmmbzxxmmmmbzxx" +
		"xxxxxxxxxxxxxxxx" + "................" + "xxxmxxxxzZbB...." + "jjjjjjjjjjjjjjjj" +
		"BZxBmmmmmmmmmmmm" + "..........x....." + "aaaa....bz......" + "bbbbbbbbvvvvvvvv" +
		"BBw.xxBZe.w..bx." + "mmmmxxx.mmmmmmmm" + "jjjjbbbbJJxj...." + "x.xx..tt......mm"
	twoByteOperands = "" +
		"mmmmx.....x.xm.B" + "mmmmmmmmmmmmmmmm" + "mmmmxxxxmmmmmmmm" + "......x.xxxxxxxx" +
		"mmmmmmmmmmmmmmmm" + "mmmmmmmmmmmmmmmm" + "mmmmmmmmmmmmmmmm" + "BBBBmmm.mmmmmmmm" +
		"JJJJJJJJJJJJJJJJ" + "mmmmmmmmmmmmmmmm" + "...mBmmm...mBmmm" + "mmmmmmmmmmBmmmmm" +
		"mmBmBBBm........" + "mmmmmmmmmmmmmmmm" + "mmmmmmmmmmmmmmmm" + "mmmmmmmmmmmmmmmm"

	legacyPrefixes = "\x26\x2e\x36\x3e\x64\x65\x66\x67\xf0\xf2\xf3"
	longest        = 15
)

// decode reads the first instruction, and reports whether it is a valid one.
func decode(code []byte) (in instruction, ok bool) {
	var b [2 * longest]byte // padded, so that nothing below reads past its end
	copy(b[:longest], code)
	at, constantSize, wide := 0, 4, false
	for ; strings.IndexByte(legacyPrefixes, b[at]) >= 0 || b[at]&0xf0 == 0x40; at++ {
		if wide = b[at]&0xf8 == 0x48; b[at] == 0x66 {
			constantSize = 2
		}
	}
	if wide {
		constantSize = 4
	}
	in.opcode = at
	form, size := operandsOf(b[at:])
	if at += size; form == 't' {
		if form = 'm'; b[at]>>3&7 < 2 {
			form = "BZ"[b[in.opcode]&1]
		}
	}
	if form == 'm' || form == 'B' || form == 'Z' {
		if b[at]&0xc7 == 5 {
			in.relative = at + 1
		}
		at += modRMSize(b[at], b[at+1])
	} else if in.branches = form == 'j' || form == 'J'; in.branches {
		in.relative = at
	}
	if at += constantBytes(form, constantSize, wide); form == 'x' || at > min(len(code), longest) {
		return in, false
	}
	in.code = code[:at]
	return in, true
}

// operandsOf returns the letter for an opcode, and the opcode's size with its escape bytes or its VEX or EVEX prefix.
func operandsOf(b []byte) (form byte, size int) {
	const escape, vex2, vex3, evex = 0x0f, 0xc5, 0xc4, 0x62
	table := byte(1)
	switch {
	case b[0] == escape && b[1] == 0x38:
		table, size = 2, 3
	case b[0] == escape && b[1] == 0x3a:
		table, size = 3, 3
	case b[0] == escape:
		size = 2
	case b[0] == vex2:
		size = 3
	case b[0] == vex3:
		table, size = b[1]&0x1f, 4
	case b[0] == evex:
		table, size = b[1]&7, 5
	default:
		return oneByteOperands[b[0]], 1
	}
	switch table {
	case 1:
		return twoByteOperands[b[size-1]], size
	case 3:
		return 'B', size
	}
	return 'm', size
}

// modRMSize counts that byte, the SIB byte and the displacement.
func modRMSize(modRM, sib byte) int {
	mode, base, size := modRM>>6, modRM&7, 1
	if mode != 3 && base == 4 {
		base, size = sib&7, 2
	}
	switch {
	case mode == 1:
		return size + 1
	case mode == 2 || mode == 0 && base == 5:
		return size + 4
	}
	return size
}

func constantBytes(form byte, constantSize int, wide bool) int {
	switch {
	case form == 'b' || form == 'B' || form == 'j':
		return 1
	case form == 'w':
		return 2
	case form == 'e':
		return 3
	case form == 'J':
		return 4
	case form == 'a' || form == 'v' && wide:
		return 8
	case form == 'z' || form == 'Z' || form == 'v':
		return constantSize
	}
	return 0
}
