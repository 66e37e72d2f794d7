package hotspot

import (
	"encoding/binary"
	"slices"
)

// hookCode is the machine code at HookAddress.
type hookCode struct {
	bytes   []byte
	entries map[uint64]uint64 // ours, by the interpreter's
}

// It begins with two constants, and the part that all entries share.
const bootLoaderAt, silencedAt, sharedAt = 0, 8, 16

func (c *hookCode) add64(n uint64) { c.bytes = binary.LittleEndian.AppendUint64(c.bytes, n) }

// hookCode returns the constants and the shared part.
func (v *VM) hookCode() *hookCode {
	c, loader := &hookCode{entries: map[uint64]uint64{}}, v.at("Klass._class_loader_data", "InstanceKlass._class_loader_data")
	c.add64(v.U64(v.objectClass() + loader))
	c.add64(silenced)
	c.addShared([]uint64{v.at("Method._constMethod"), v.at("ConstMethod._constants"), v.at("ConstantPool._pool_holder"), loader})
	return c
}

// redirect replaces the addresses in a part of a table that lie in the codelets, and reports whether there were any.
func (c *hookCode) redirect(table []byte, codelets []codelet) (changed bool) {
	for slot := range slices.Chunk(table, 8) {
		entry := binary.LittleEndian.Uint64(slot)
		if !slices.ContainsFunc(codelets, func(in codelet) bool { return entry-in.start < in.size }) {
			continue
		}
		if c.entries[entry] == 0 {
			c.entries[entry] = HookAddress + uint64(len(c.bytes))
			c.addEntry(entry)
		}
		binary.LittleEndian.PutUint64(slot, c.entries[entry])
		changed = true
	}
	return changed
}
