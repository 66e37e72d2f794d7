package remote

import (
	"bytes"
	"encoding/binary"
	"fmt"
)

// Target is a thread of a process none of whose threads runs. Its methods report whether all bytes were transferred.
type Target interface {
	Read(address uint64, b []byte) bool
	Write(address uint64, b []byte) bool
	WriteCode(address uint64, b []byte) bool
}

const (
	pageSize, smallBlock = 4096, 256
	// A visit ends after so many reads or cached bytes, which only a cycle of pointers or a wrong length needs.
	maxReads, maxCached = 20_000_000, 64 << 20
	maxBytes            = 1 << 20
)

// Memory is that of one process. It can be used only inside Visit. The zero value is ready for use.
type Memory struct {
	// SmallBlocks makes it read less than a page at a time. That pays if a tape keeps the reads, and they are far apart.
	// It must not change after the first visit.
	SmallBlocks bool

	target Target
	blocks map[uint64][]byte
	spare  [][]byte
	reads  int
}

// Visit calls read, and returns why that was cut short, or nil. No content of the process can make it panic.
func (m *Memory) Visit(t Target, read func()) (err error) {
	m.target, m.reads = t, 0
	defer func() {
		m.forget()
		if v := recover(); v != nil {
			err = fmt.Errorf("%v", v)
		}
	}()
	read()
	return nil
}

// Fail ends the current visit with an error.
func Fail(format string, args ...any) { panic(fmt.Errorf(format, args...)) }

func (m *Memory) forget() {
	for _, block := range m.blocks {
		m.spare = append(m.spare, block)
	}
	clear(m.blocks)
}

func (m *Memory) blockSize() uint64 {
	if m.SmallBlocks {
		return smallBlock
	}
	return pageSize
}

// blockFrom returns the bytes from an address to the end of its block, or nil if it is not mapped.
func (m *Memory) blockFrom(address uint64) []byte {
	size := m.blockSize()
	start := address &^ (size - 1)
	m.reads++
	if m.reads > maxReads || uint64(len(m.blocks))*size > maxCached {
		Fail("a structure in its memory does not end")
	}
	if block := m.blocks[start]; block != nil {
		return block[address-start:]
	}
	if len(m.spare) == 0 {
		m.spare = append(m.spare, make([]byte, size))
	}
	block := m.spare[len(m.spare)-1]
	if !m.target.Read(start, block) {
		return nil
	}
	if m.blocks == nil {
		m.blocks = map[uint64][]byte{}
	}
	m.blocks[start], m.spare = block, m.spare[:len(m.spare)-1]
	return block[address-start:]
}

// IsMapped reports whether an address can be read.
func (m *Memory) IsMapped(address uint64) bool { return m.blockFrom(address) != nil }

// Bytes returns memory that is valid until the visit ends or writes.
func (m *Memory) Bytes(address, size uint64) (b []byte) {
	if size > maxBytes {
		Fail("a length in its memory is too great")
	}
	for size > 0 {
		part := m.blockFrom(address)
		if part == nil {
			Fail("a pointer in its memory leads nowhere")
		}
		part = part[:min(uint64(len(part)), size)]
		if b == nil && uint64(len(part)) == size {
			return part
		}
		b = append(b, part...)
		address, size = address+uint64(len(part)), size-uint64(len(part))
	}
	return b
}

// U8 reads an unsigned byte.
func (m *Memory) U8(address uint64) uint64 { return uint64(m.Bytes(address, 1)[0]) }

// U16 reads an unsigned number of two bytes.
func (m *Memory) U16(address uint64) uint64 {
	return uint64(binary.LittleEndian.Uint16(m.Bytes(address, 2)))
}

// U32 reads an unsigned number of four bytes.
func (m *Memory) U32(address uint64) uint64 {
	return uint64(binary.LittleEndian.Uint32(m.Bytes(address, 4)))
}

// U64 reads a pointer, or a number of its size.
func (m *Memory) U64(address uint64) uint64 { return binary.LittleEndian.Uint64(m.Bytes(address, 8)) }

// CString reads a string that ends with a zero. That of a null pointer is empty.
func (m *Memory) CString(address uint64) string {
	var size uint64
	for ended := address == 0; !ended; {
		var part []byte
		part, _, ended = bytes.Cut(m.Bytes(address+size, m.blockSize()-(address+size)%m.blockSize()), []byte{0})
		size += uint64(len(part))
	}
	return string(m.Bytes(address, size))
}

// Write changes the process.
func (m *Memory) Write(address uint64, b []byte) {
	if m.forget(); !m.target.Write(address, b) {
		Fail("its memory cannot be written")
	}
}

// WriteCode is Write for instructions, which a processor might otherwise take from its cache.
func (m *Memory) WriteCode(address uint64, b []byte) {
	if m.forget(); !m.target.WriteCode(address, b) {
		Fail("its code cannot be written")
	}
}
