package node

// buffers cuts small send buffers from larger blocks, since most messages are a few dozen bytes. No byte
// is handed out twice, so a buffer belongs to its receiver like any other allocation.
type buffers struct{ free []byte }

const bufferBlock = 2048

// take returns an empty buffer with a capacity of size.
func (b *buffers) take(size int) []byte {
	if size > bufferBlock/4 {
		return make([]byte, 0, size)
	}
	if size > len(b.free) {
		b.free = make([]byte, bufferBlock)
	}
	buffer := b.free[:0:size]
	b.free = b.free[size:]
	return buffer
}
