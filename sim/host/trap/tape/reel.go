//go:build linux && (amd64 || arm64)

package tape

import "slices"

// A reel's chunks double in size between these bounds, so a short tape stays small.
const minChunk, maxChunk = 16 << 10, 1 << 20

// reel holds the bytes of a tape, in chunks so that growing copies nothing. A copy of a reel reads from a position of its own.
type reel struct {
	chunks    [][]byte
	offset    int   // of the next byte to read, in the first chunk
	size      int   // the bytes that are left to read
	allocated int64 // without the chunks of the reel that this one continues
}

func (r *reel) write(b []byte) {
	for r.size += len(b); len(b) > 0; {
		last := r.chunkWithRoom()
		n := min(len(b), cap(*last)-len(*last))
		*last, b = append(*last, b[:n]...), b[n:]
	}
}

func (r *reel) chunkWithRoom() *[]byte {
	if n := len(r.chunks); n == 0 || len(r.chunks[n-1]) == cap(r.chunks[n-1]) {
		size := min(max(r.allocated, minChunk), maxChunk)
		r.chunks = append(r.chunks, make([]byte, 0, size))
		r.allocated += size
	}
	return &r.chunks[len(r.chunks)-1]
}

// read fills b, which must not be longer than r.size.
func (r *reel) read(b []byte) {
	for r.size -= len(b); len(b) > 0; {
		if r.offset == len(r.chunks[0]) {
			r.chunks, r.offset = r.chunks[1:], 0
		}
		n := copy(b, r.chunks[0][r.offset:])
		b, r.offset = b[n:], r.offset+n
	}
}

// continued returns a reel that shares the bytes of r. Writing to it changes neither r nor another continuation.
func (r *reel) continued() reel {
	c := reel{offset: r.offset, size: r.size}
	for _, chunk := range r.chunks {
		c.chunks = append(c.chunks, slices.Clip(chunk))
	}
	return c
}
