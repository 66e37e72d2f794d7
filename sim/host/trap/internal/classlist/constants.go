package classlist

import (
	"bytes"
	"slices"
)

// UsedTexts returns the texts of a class file, without the strings that it only declares as constants. The compiler copies those
// into each class that uses them. An operand can look like the instruction that loads a string, which then counts as used.
func UsedTexts(content []byte) (texts []string) {
	r := &reader{rest: content}
	r.bytes(8) // the magic number and the version
	r.readPool()
	codes := r.readMembers()
	unused := map[int]bool{}
	for i, k := range r.pool {
		if k.tag == tagString {
			unused[k.first] = !slices.ContainsFunc(codes, func(code []byte) bool { return loadsConstant(code, i) })
		}
	}
	for i, k := range r.pool {
		if k.tag == tagText && !unused[i] {
			texts = append(texts, k.text)
		}
	}
	return texts
}

func loadsConstant(code []byte, index int) bool {
	const ldc, ldcWide = 0x12, 0x13
	return index < 256 && bytes.Contains(code, []byte{ldc, byte(index)}) || bytes.Contains(code, []byte{ldcWide, byte(index >> 8), byte(index)})
}
