package codecov

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
)

// instrumented is a package as Go's covmeta file describes it. The format is that of internal/coverage/defs.go.
type instrumented struct {
	path, module string
	functions    []function
}

type function struct {
	file   string // the import path and the file's name
	blocks []block
}

// block is a stretch of source with one counter.
type block struct {
	start, end position
	statements int
}

type position struct{ line, column int }

func (p position) before(q position) bool {
	return p.line < q.line || p.line == q.line && p.column < q.column
}

const (
	metadataMagic   = "\x00cvm"
	metadataVersion = 1
)

var errDamaged = errors.New("the coverage metadata is damaged")

func decodeMetadata(file []byte) (all []instrumented, err error) {
	d := decoder{rest: file}
	if !bytes.Equal(d.bytes(len(metadataMagic)), []byte(metadataMagic)) {
		return nil, errDamaged
	}
	if v := d.fixed(4); v != metadataVersion {
		return nil, fmt.Errorf("the coverage metadata has version %d; this zoobreak reads %d", v, metadataVersion)
	}
	d.bytes(8) // total length
	packages := d.fixed(8)
	d.bytes(32) // hash, string table, mode and granularity
	for range packages {
		p, ok := decodePackage(file[min(d.fixed(8), len(file)):])
		if !ok || d.short {
			return nil, errDamaged
		}
		all = append(all, p)
	}
	if d.short {
		return nil, errDamaged
	}
	return all, nil
}

func decodePackage(blob []byte) (p instrumented, ok bool) {
	d := decoder{rest: blob}
	d.bytes(8) // length and name
	path, module := d.fixed(4), d.fixed(4)
	d.bytes(24) // hash, padding and number of files
	offsets := decoder{rest: d.bytes(4 * d.fixed(4))}
	var texts []string
	for n := d.uvarint(); n > 0 && !d.short; n-- {
		texts = append(texts, string(d.bytes(d.uvarint())))
	}
	if d.short || max(path, module) >= len(texts) {
		return p, false
	}
	p.path, p.module = texts[path], texts[module]
	for len(offsets.rest) > 0 {
		d := decoder{rest: blob[min(offsets.fixed(4), len(blob)):]}
		blocks, _, file := d.uvarint(), d.uvarint(), d.uvarint()
		var f function
		for ; blocks > 0 && !d.short; blocks-- {
			f.blocks = append(f.blocks, block{position{d.uvarint(), d.uvarint()}, position{d.uvarint(), d.uvarint()}, d.uvarint()})
		}
		if d.short || file >= len(texts) {
			return p, false
		}
		f.file = texts[file]
		p.functions = append(p.functions, f)
	}
	return p, true
}

// decoder reads numbers and bytes. After the first read that fails, all reads return zero values.
type decoder struct {
	rest  []byte
	short bool
}

func (d *decoder) bytes(n int) (b []byte) {
	if n < 0 || n > len(d.rest) {
		d.rest, d.short = nil, true
		return nil
	}
	b, d.rest = d.rest[:n], d.rest[n:]
	return b
}

// fixed reads a little-endian number of that many bytes.
func (d *decoder) fixed(size int) int {
	var b [8]byte
	copy(b[:], d.bytes(size))
	return int(min(binary.LittleEndian.Uint64(b[:]), math.MaxInt32))
}

func (d *decoder) uvarint() int {
	n, size := binary.Uvarint(d.rest)
	if size <= 0 {
		size = -1
	}
	d.bytes(size)
	return int(min(n, math.MaxInt32))
}
