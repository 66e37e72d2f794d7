package rewrite

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// stackChecks are the ways in which a Go function begins that can be preempted. No flag is live there, nothing is stored
// below the stack pointer, and no jump leads into the check.
var stackChecks = [][]byte{
	{0x49, 0x3b, 0x66, 0x10},       // CMPQ SP, 16(R14)
	{0x4c, 0x8d, 0x64, 0x24},       // LEAQ -n(SP), R12
	{0x4c, 0x8d, 0xa4, 0x24},       // the same for a large frame
	{0x64, 0x48, 0x8b, 0x0c, 0x25}, // MOVQ (TLS), CX, before Go 1.17
}

// pollSize is how much of a function addPoll needs.
const pollSize = 2 * longest

func (p *Plan) addPoll(code []byte, address uint64) {
	if !slices.ContainsFunc(stackChecks, func(check []byte) bool { return bytes.HasPrefix(code, check) }) {
		return
	}
	first, _ := decode(code)
	second, ok := decode(code[len(first.code):])
	if !ok {
		return
	}
	if displaced := displace([]instruction{first, second}, address, nil); displaced != nil {
		p.sites = append(p.sites, site{address: address, displaced: displaced, polls: true})
	}
}

// callFar calls any address, and needs no register for it.
func (a *assembler) callFar(function uint64) {
	a.emit(opShortJump, 8)
	a.code = binary.LittleEndian.AppendUint64(a.code, function)
	a.refer(a.here()-8, opIndirect, 0x15)
}
