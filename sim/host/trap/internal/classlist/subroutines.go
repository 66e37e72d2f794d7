package classlist

import (
	"archive/zip"
	"path"
	"slices"
	"strings"
)

// HasSubroutines reports whether a jar has a class for Java 5 or older with the instruction jsr. A package is taken to be
// compiled for one version, so of a newer one only the first class is read.
func HasSubroutines(jar string) (bool, error) {
	z, err := zip.OpenReader(jar)
	if err != nil {
		return false, err
	}
	defer z.Close()
	const java6 = 50
	isNewer := map[string]bool{}
	for _, f := range z.File {
		if !strings.HasSuffix(f.Name, ".class") || strings.HasSuffix(f.Name, "-info.class") || isNewer[path.Dir(f.Name)] {
			continue
		}
		r := &reader{rest: contentOf(f)}
		r.bytes(6) // the magic number and the minor version
		if r.number(2) >= java6 {
			isNewer[path.Dir(f.Name)] = true
			continue
		}
		r.readPool()
		if slices.ContainsFunc(r.readMembers(), callsSubroutine) {
			return true, nil
		}
	}
	return false, nil
}

// callsSubroutine takes an attribute Code. It looks for a jsr whose target stores the return address, before a ret. Operands
// can look like that too, which costs only time.
func callsSubroutine(attribute []byte) bool {
	const jsr, ret, astore, astore0, astore3 = 0xa8, 0xa9, 0x3a, 0x4b, 0x4e
	r := &reader{rest: attribute}
	r.bytes(4) // the sizes of the stack and of the local variables
	code := r.bytes(r.number(4))
	for i := 0; i+2 < len(code); i++ {
		target := i + int(int16(code[i+1])<<8|int16(code[i+2]))
		if code[i] != jsr || target < 0 || target >= len(code) {
			continue
		}
		stores := code[target] == astore || code[target] >= astore0 && code[target] <= astore3
		if stores && slices.Contains(code[target:], ret) {
			return true
		}
	}
	return false
}
