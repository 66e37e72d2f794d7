package arch

// instruction is decoded only as far as a Stepper needs, by the encoding groups of the Arm Architecture Reference Manual. Where
// that is in doubt, it reads more registers and more memory than it really does.
type instruction uint32

// zeroRegister is ZR, or SP as the base of an address.
const zeroRegister = 31

// Bits of loads and stores.
const pairBit, loadBit, orderedBit, vectorBit = 21, 22, 23, 26

func (in instruction) field(from, width int) int { return int(in >> from & (1<<width - 1)) }
func (in instruction) has(bit int) bool          { return in.field(bit, 1) != 0 }
func (in instruction) is(mask, bits uint32) bool { return uint32(in)&mask == bits }

func (in instruction) signed(from, width int) uint64 {
	return uint64(int64(in.field(from, width)) << (64 - width) >> (64 - width))
}

// The fields of registers. Rd is in the place of Rt, Ra in that of Rt2, and Rs in that of Rm.
func (in instruction) rt() int  { return in.field(0, 5) }
func (in instruction) rn() int  { return in.field(5, 5) }
func (in instruction) rt2() int { return in.field(10, 5) }
func (in instruction) rm() int  { return in.field(16, 5) }

func (r *Registers) value(register int) uint64 {
	if register == zeroRegister {
		return 0
	}
	return r.Regs[register]
}

func (r *Registers) base(in instruction) uint64 {
	if in.rn() == zeroRegister {
		return r.Sp
	}
	return r.Regs[in.rn()]
}

// raisesException is true for SVC, BRK and their kin.
func (in instruction) raisesException() bool { return in.is(0xff000000, 0xd4000000) }
func (in instruction) clearsExclusive() bool { return in.is(0xfffff0ff, 0xd503305f) }

// The groups of loads and stores.
func (in instruction) isAccess() bool         { return in.is(0x0a000000, 0x08000000) }
func (in instruction) isOrdered() bool        { return in.is(0x3f000000, 0x08000000) } // exclusive, acquiring, releasing, or CAS
func (in instruction) isLiteral() bool        { return in.is(0x3b000000, 0x18000000) }
func (in instruction) isPair() bool           { return in.is(0x38000000, 0x28000000) }
func (in instruction) isSingle() bool         { return in.is(0x38000000, 0x38000000) }
func (in instruction) isAtomic() bool         { return in.is(0x3f200c00, 0x38200000) }
func (in instruction) hasIndexRegister() bool { return in.is(0x3b200c00, 0x38200800) }

func (in instruction) comparesAndSwaps() bool {
	return in.isOrdered() && in.has(pairBit) && (in.has(orderedBit) || !in.has(31))
}

func (in instruction) isExclusive() bool {
	return in.isOrdered() && !in.has(orderedBit) && !in.comparesAndSwaps()
}

// addsOrMoves recognizes the forms of ADD and MOV, of 64 bits, that neither shift nor set flags, and do not write SP.
func (in instruction) addsOrMoves() bool {
	addsConstant, addsRegister, moves := in.is(0xff800000, 0x91000000), in.is(0xffe0fc00, 0x8b000000), in.is(0xffe0ffe0, 0xaa0003e0)
	return (addsConstant || addsRegister || moves) && in.rt() != zeroRegister
}

// sources returns the general registers that the instruction reads.
func (in instruction) sources() []int {
	switch {
	case in.isAccess():
		return in.sourcesOfAccess()
	case in.is(0x1f000000, 0x10000000), in.is(0x3f800000, 0x12800000): // ADR and ADRP; MOVN and MOVZ
		return nil
	case in.is(0x7c000000, 0x14000000), in.is(0xfe000000, 0x54000000), in.is(0xffe00000, 0xd5200000): // B and BL; B.cond; MRS
		return nil
	case in.is(0x1f800000, 0x12800000), in.is(0x7c000000, 0x34000000), in.is(0xff000000, 0xd5000000): // MOVK; CBZ and TBZ; MSR
		return []int{in.rt()}
	case in.is(0x7f800000, 0x33000000), in.is(0xfe000800, 0xd6000800): // BFM; a branch that authenticates
		return []int{in.rn(), in.rt()}
	case in.is(0x1f000000, 0x1b000000): // multiply and add
		return []int{in.rn(), in.rm(), in.rt2()}
	case in.is(0x1f800000, 0x13800000), in.is(0x0e000000, 0x0a000000): // EXTR; all others that take registers
		return []int{in.rn(), in.rm()}
	}
	return []int{in.rn()}
}

func (in instruction) sourcesOfAccess() []int {
	var all []int
	if !in.isLiteral() {
		all = append(all, in.rn())
	}
	if in.hasIndexRegister() || in.isAtomic() || in.is(0xbe800000, 0x0c800000) { // the last is LD1 and its kin, with an increment
		all = append(all, in.rm())
	}
	switch {
	case in.comparesAndSwaps(): // CASP reads the other register of each pair too
		return append(all, in.rm(), in.rm()|1, in.rt(), in.rt()|1)
	case in.has(vectorBit) || in.isLiteral() || in.isAtomic():
		return all
	case in.isPair(), in.isOrdered() && in.has(pairBit):
		if !in.has(loadBit) {
			return append(all, in.rt(), in.rt2())
		}
	case in.isOrdered() && !in.has(loadBit), !in.isOrdered() && in.field(loadBit, 2) == 0:
		return append(all, in.rt())
	}
	return all
}

// access is the memory that an instruction reads or writes.
type access struct {
	address, size uint64
	kind          accessKind
}

// accessKind tells apart the accesses with one general register, Rt.
type accessKind int

const (
	otherAccess accessKind = iota
	loads
	stores
	addsAtomically // LDADD and STADD
)

func (a access) overlaps(word uint64) bool {
	return a.size > 0 && a.address < word+8 && word < a.address+a.size
}

// access reports whether it knows the instruction, which it does not for SVE, SME and the rarest loads and stores.
func (in instruction) access(r *Registers) (a access, known bool) {
	const withoutTag = 1<<56 - 1
	a = access{address: r.base(in), size: 1 << in.field(30, 2)}
	switch {
	case in.is(0x18000000, 0):
		return access{}, false
	case !in.isAccess():
		return access{}, true
	case in.isLiteral():
		a = access{address: r.Pc + 4*in.signed(5, 19), size: 16}
	case in.is(0xbe000000, 0x0c000000): // LD1 and its kin
		a.size = 64
	case in.isOrdered() && in.has(pairBit):
		if !in.has(orderedBit) { // CASP, LDXP or STXP; otherwise it is CAS
			a.size = 8 << in.field(30, 1)
		}
	case in.isOrdered():
		a.kind = plainKind(in.field(loadBit, 1))
	case in.isPair():
		a = in.accessOfPair(a.address)
	case in.is(0x3f200c00, 0x19000000): // LDAPUR and STLUR
		a.address, a.kind = a.address+in.signed(12, 9), plainKind(in.field(loadBit, 2))
	case in.isSingle() && !in.is(0x01200400, 0x00200400): // not LDRAA
		a = in.accessOfSingle(r, a)
	default:
		return access{}, false
	}
	a.address &= withoutTag
	return a, true
}

// plainKind takes the field that says whether an access loads. Its other values extend a sign, or prefetch.
func plainKind(opc int) accessKind { return [4]accessKind{0: stores, 1: loads}[opc] }

func (in instruction) accessOfPair(base uint64) access {
	const postIndex = 1
	each := uint64(4) << in.field(31, 1)
	if in.has(vectorBit) {
		each = 4 << in.field(30, 2)
	}
	if in.field(23, 2) != postIndex {
		base += each * in.signed(15, 7)
	}
	return access{address: base, size: 2 * each}
}

func (in instruction) accessOfSingle(r *Registers, a access) access {
	const scaledOffsetBit, postIndex = 24, 1
	if !in.has(vectorBit) {
		a.kind = plainKind(in.field(loadBit, 2))
	} else if in.has(23) {
		a.size = 16
	}
	switch {
	case in.has(scaledOffsetBit):
		a.address += a.size * uint64(in.field(10, 12))
	case in.isAtomic():
		a.kind = map[int]accessKind{0x0: addsAtomically, 0xc: loads}[in.field(12, 4)] // the second is LDAPR
	case in.hasIndexRegister():
		a.address += in.index(r, a.size)
	case in.field(10, 2) != postIndex:
		a.address += in.signed(12, 9)
	}
	return a
}

// index returns what the index register adds to the address of an access.
func (in instruction) index(r *Registers, size uint64) uint64 {
	const scales, wide, extendsSign = 12, 13, 15
	index := r.value(in.rm())
	switch {
	case in.has(wide):
	case in.has(extendsSign):
		index = uint64(int32(index))
	default:
		index = uint64(uint32(index))
	}
	if in.has(scales) {
		return index * size
	}
	return index
}
