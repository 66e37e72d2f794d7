package zkdata

import (
	"bytes"
	"encoding/binary"
	"errors"

	"github.com/zoobreak/zoobreak/wire"
)

// Snappy is decoded here, not by a library, because zootest and zooserver import this package and
// the dependency would be added to every user's module.

// unsnap reads the stream format of snappy-java: a header, then blocks with a length each.
func unsnap(content []byte) (plain []byte, err error) {
	const magic, header = "\x82SNAPPY\x00", 16
	if len(content) < header || !bytes.HasPrefix(content, []byte(magic)) {
		return nil, errors.New("it is not a snappy stream")
	}
	for d := wire.NewDecoder(content[header:]); len(d.Rest()) > 0; {
		block, ok := snappyBlock(d.View())
		if !ok {
			return nil, errTruncated
		}
		if len(block) > maxSnapshot-len(plain) {
			return nil, errTooLarge
		}
		plain = append(plain, block...)
	}
	return plain, nil
}

// snappyBlock decodes the uncompressed size, then literals and copies of earlier output.
func snappyBlock(in []byte) (out []byte, ok bool) {
	size, n := binary.Uvarint(in)
	if n <= 0 {
		return nil, false
	}
	for in = in[n:]; len(in) > 0 && uint64(len(out)) <= size; {
		length, offset, rest, literal := snappyElement(in)
		switch in = rest; {
		case literal && 0 < length && length <= uint64(len(in)):
			out, in = append(out, in[:length]...), in[length:]
		case !literal && 0 < offset && offset <= uint64(len(out)):
			for range length { // source and destination may overlap
				out = append(out, out[len(out)-int(offset)])
			}
		default:
			return nil, false
		}
	}
	return out, uint64(len(out)) == size
}

// snappyElement reads a tag byte and its operand. If they are cut short, all results are zero.
func snappyElement(in []byte) (length, offset uint64, rest []byte, literal bool) {
	kind, high := in[0]&3, uint64(in[0]>>2)
	width := [4]int{max(int(high)-59, 0), 1, 2, 4}[kind]
	if len(in) <= width {
		return 0, 0, nil, false
	}
	var padded [8]byte
	copy(padded[:], in[1:1+width])
	operand, rest := binary.LittleEndian.Uint64(padded[:]), in[1+width:]
	switch {
	case kind == 0 && width == 0:
		return high + 1, 0, rest, true
	case kind == 0:
		return operand + 1, 0, rest, true
	case kind == 1:
		return high&7 + 4, high>>3<<8 | operand, rest, false
	}
	return high + 1, operand, rest, false
}
