package symbols

import (
	"bytes"
	"cmp"
	"debug/elf"
	"debug/gosym"
	"encoding/binary"
	"strings"
)

// File is an ELF file. It refers to the content that it was opened with.
type File struct {
	*elf.File
	// Go is nil unless it is a Go program.
	Go *gosym.Table

	content []byte
}

// Open reads the headers of a file, and the functions of a Go program.
func Open(content []byte) (*File, error) {
	headers, err := elf.NewFile(nullFirstSection(content))
	if err != nil {
		return nil, err
	}
	f := &File{File: headers, content: content}
	if table := f.goTable(); table != nil {
		f.Go, _ = gosym.NewTable(nil, gosym.NewLineTable(table, f.goText(table))) // a damaged table is as good as none
	}
	return f, nil
}

// nullFirstSection is a file whose first section header, which is unused, reads as zeros. conda-forge has Go programs in
// which a program header has overwritten it. Linux runs them, but package elf refuses them.
type nullFirstSection []byte

func (content nullFirstSection) ReadAt(b []byte, at int64) (int, error) {
	const sectionsField, headerSize = 0x28, 64
	n, err := bytes.NewReader(content).ReadAt(b, at)
	first := int64(wordAt(content, sectionsField))
	if from, to := max(first, at), min(first+headerSize, at+int64(n)); first > 0 && from < to {
		clear(b[from-at : to-at])
	}
	return n, err
}

// wordAt is 0 beyond the end.
func wordAt(b []byte, at int) uint64 {
	if len(b) < at+8 {
		return 0
	}
	return binary.LittleEndian.Uint64(b[at:])
}

// data is Section.Data without a copy. It is nil for a section that the file lacks.
func (f *File) data(s *elf.Section) []byte {
	if size := uint64(len(f.content)); s == nil || s.Offset > size || s.FileSize > size-s.Offset {
		return nil
	}
	return f.content[s.Offset:][:s.FileSize]
}

// goTable returns the runtime's pclntab, or nil.
func (f *File) goTable() []byte {
	for _, s := range f.Sections {
		if strings.HasSuffix(s.Name, ".gopclntab") {
			return f.data(s)
		}
	}
	if f.Section(".go.buildinfo") == nil {
		return nil
	}
	// The C linker merges the table of a position-independent program into another section.
	merged := f.data(f.Section(".data.rel.ro"))
	for _, version := range []string{"\xf1", "\xf0"} { // since Go 1.20 and 1.18
		if at := bytes.Index(merged, []byte(version+"\xff\xff\xff\x00\x00\x01\x08")); at >= 0 {
			return merged[at:]
		}
	}
	return nil
}

// goText returns the address from which the table counts, since Go 1.18. With cgo, C code comes before it.
func (f *File) goText(table []byte) uint64 {
	const inHeader, inModule = 24, 176 // pcHeader.textStart until Go 1.25, and moduledata.text
	start := cmp.Or(wordAt(f.data(f.Section(".go.module")), inModule), wordAt(table, inHeader))
	if text := f.Section(".text"); start == 0 && text != nil {
		return text.Addr
	}
	return start
}

// Place is where an instruction is in the source. What is not known is zero.
type Place struct {
	Function, File string
	Line           int
}

// At returns the place of the instruction at an offset in the file.
func (f *File) At(offset uint64) Place {
	for _, s := range f.Progs {
		if s.Type == elf.PT_LOAD && s.Off <= offset && offset-s.Off < s.Filesz {
			return f.atAddress(s.Vaddr + offset - s.Off)
		}
	}
	return Place{}
}

func (f *File) atAddress(address uint64) Place {
	if f.Go != nil {
		if file, line, function := f.Go.PCToLine(address); function != nil {
			return Place{function.Name, file, line}
		}
	}
	all, err := f.Symbols()
	if err != nil {
		all, _ = f.DynamicSymbols()
	}
	for _, s := range all {
		if elf.ST_TYPE(s.Info) == elf.STT_FUNC && s.Value <= address && address-s.Value < s.Size {
			return Place{Function: s.Name}
		}
	}
	return Place{}
}
