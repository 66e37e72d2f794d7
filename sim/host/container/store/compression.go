package store

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"

	"github.com/klauspost/compress/zstd"
)

// The first bytes of compressed streams.
var (
	gzipMagic = []byte{0x1f, 0x8b}
	zstdMagic = []byte{0x28, 0xb5, 0x2f, 0xfd}
	xzMagic   = []byte{0xfd, '7', 'z', 'X', 'Z', 0}
)

// decompress detects the compression from the content, as docker load does. The result holds nothing that must be closed.
func decompress(r io.Reader) (plain io.Reader, wasCompressed bool, err error) {
	buffered := bufio.NewReader(r)
	head, err := buffered.Peek(len(xzMagic))
	switch {
	case err != nil && err != io.EOF:
	case bytes.HasPrefix(head, gzipMagic):
		plain, err = gzip.NewReader(buffered)
	case bytes.HasPrefix(head, zstdMagic):
		plain, err = zstd.NewReader(buffered, zstd.WithDecoderConcurrency(1)) // so it starts no goroutine
	case bytes.HasPrefix(head, xzMagic):
		return nil, true, errors.New("it is compressed with xz; use gzip, zstd or no compression")
	default:
		return buffered, false, nil
	}
	if err != nil {
		return nil, false, fmt.Errorf("%w: %w", errDamaged, err)
	}
	return plain, true, nil
}
