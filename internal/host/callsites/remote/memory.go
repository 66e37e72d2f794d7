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
}

const (
	pageSize = 4096
	// A visit ends after so many reads or pages, which only a cycle of pointers or a wrong length needs.
	maxReads, maxPages = 20_000_000, 1 << 14
	maxBytes           = 1 << 20
)

// Memory is that of one process. It can be used only inside Visit. The zero value is ready for use.
type Memory struct {
	target Target
	pages  map[uint64]*[pageSize]byte
	spare  []*[pageSize]byte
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
	for _, page := range m.pages {
		m.spare = append(m.spare, page)
	}
	clear(m.pages)
}

// page returns nil for one that is not mapped.
func (m *Memory) page(start uint64) *[pageSize]byte {
	m.reads++
	if m.reads > maxReads || len(m.pages) > maxPages {
		Fail("a structure in its memory does not end")
	}
	if page := m.pages[start]; page != nil {
		return page
	}
	if len(m.spare) == 0 {
		m.spare = append(m.spare, new([pageSize]byte))
	}
	page := m.spare[len(m.spare)-1]
	if !m.target.Read(start, page[:]) {
		return nil
	}
	if m.pages == nil {
		m.pages = map[uint64]*[pageSize]byte{}
	}
	m.pages[start], m.spare = page, m.spare[:len(m.spare)-1]
	return page
}

// IsMapped reports whether an address can be read.
func (m *Memory) IsMapped(address uint64) bool { return m.page(address&^(pageSize-1)) != nil }

// Bytes returns memory that is valid until the visit ends or writes.
func (m *Memory) Bytes(address, size uint64) (b []byte) {
	if size > maxBytes {
		Fail("a length in its memory is too great")
	}
	for size > 0 {
		page, offset := m.page(address&^(pageSize-1)), address%pageSize
		if page == nil {
			Fail("a pointer in its memory leads nowhere")
		}
		part := page[offset:min(pageSize, offset+size)]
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
		part, _, ended = bytes.Cut(m.Bytes(address+size, pageSize-(address+size)%pageSize), []byte{0})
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
