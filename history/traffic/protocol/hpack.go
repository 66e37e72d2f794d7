package protocol

import "encoding/binary"

// This file reads as much of HPACK (RFC 7541) as a report shows. golang.org/x/net would become a dependency of every user's test.

type header struct{ name, value string }

// hpackStatic has the entries of the static table that are shown.
var hpackStatic = [62]header{
	2: {":method", "GET"}, 3: {":method", "POST"}, 4: {":path", "/"}, 5: {":path", "/index.html"},
	8: {":status", "200"}, 9: {":status", "204"}, 10: {":status", "206"}, 11: {":status", "304"},
	12: {":status", "400"}, 13: {":status", "404"}, 14: {":status", "500"}, 31: {name: "content-type"},
}

// hpackTable is the dynamic table, oldest first. Nothing is evicted, since indexes count from the newest entry.
type hpackTable []header

// decode adds the headers of a block to a map, and reports whether the block was valid.
func (t *hpackTable) decode(block []byte, into map[string]string) bool {
	r := hpackReader{rest: block}
	for len(r.rest) > 0 && !r.failed {
		var h header
		switch first := r.rest[0]; {
		case first&0x80 != 0:
			h = t.at(r.integer(7))
		case first&0x40 != 0:
			h = t.literal(&r, 6)
			*t = append(*t, h)
		case first&0x20 != 0: // a new size of the table
			r.integer(5)
		default:
			h = t.literal(&r, 4)
		}
		into[h.name] = h.value
	}
	return !r.failed
}

func (t hpackTable) at(index int) header {
	switch age := index - len(hpackStatic); {
	case age < 0:
		return hpackStatic[index]
	case age < len(t):
		return t[len(t)-1-age]
	}
	return header{}
}

func (t hpackTable) literal(r *hpackReader, prefixBits int) header {
	index := r.integer(prefixBits)
	h := t.at(index)
	if index == 0 {
		h.name = r.text()
	}
	h.value = r.text()
	return h
}

type hpackReader struct {
	rest   []byte
	failed bool
}

func (r *hpackReader) integer(prefixBits int) int {
	if len(r.rest) == 0 {
		r.failed = true
		return 0
	}
	limit := 1<<prefixBits - 1
	n := int(r.rest[0]) & limit
	r.rest = r.rest[1:]
	if n < limit {
		return n
	}
	more, size := binary.Uvarint(r.rest)
	if size <= 0 || more > 1<<24 {
		r.failed = true
		return 0
	}
	r.rest = r.rest[size:]
	return n + int(more)
}

func (r *hpackReader) text() string {
	coded := len(r.rest) > 0 && r.rest[0]&0x80 != 0
	n := r.integer(7)
	if n > len(r.rest) {
		r.failed = true
		return ""
	}
	b := r.rest[:n]
	r.rest = r.rest[n:]
	if coded {
		return decodeHuffman(b)
	}
	return string(b)
}

// huffmanSymbols has the symbols with each length of code, which defines a canonical code. Longer codes are not printable ASCII.
var huffmanSymbols = [...]string{
	5: "012aceiost", 6: " %-./3456789=A_bdfghlmnpru", 7: ":BCDEFGHIJKLMNOPQRSTUVWYjkqvwxyz", 8: "&*,;XZ",
	10: `!"()?`, 11: "'+|", 12: "#>", 13: "\x00$@[]~", 14: "^}", 15: "<`{", 19: `\`,
}

func decodeHuffman(coded []byte) string {
	var text []byte
	rank, length := 0, 0 // of the bits so far, among the codes and prefixes of that length
	for i := range 8 * len(coded) {
		rank, length = rank<<1|int(coded[i/8]>>(7-i%8)&1), length+1
		if length == len(huffmanSymbols) {
			return string(text) + "..."
		}
		if symbols := huffmanSymbols[length]; rank < len(symbols) {
			text, rank, length = append(text, symbols[rank]), 0, 0
		} else {
			rank -= len(symbols)
		}
	}
	return string(text)
}
