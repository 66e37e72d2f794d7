package image

import (
	"encoding/binary"
	"os"
	"path"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// Python uses cached bytecode if its header has the time and the size of the source. Hosts see another time, so that check
// is made here, with the real one. The bytecode of the project itself is hidden, because a fresh clone has none.

const bytecodeDir, pytestCache = "__pycache__", ".pytest_cache"

func isProjectCache(name, file string) bool {
	isLibrary := strings.Contains(file, "-packages/") || strings.Contains(file, "/lib/python") || strings.Contains(file, "/lib/pypy")
	return path.Base(name) == pytestCache || path.Base(name) == bytecodeDir && !isLibrary
}

func isBytecode(name string) bool {
	return strings.HasSuffix(name, ".pyc") && path.Base(path.Dir(name)) == bytecodeDir
}

// sourceOf turns a/__pycache__/b.cpython-311.pyc into a/b.py.
func sourceOf(bytecode string) string {
	module, _, _ := strings.Cut(path.Base(bytecode), ".")
	return path.Join(bytecode, "../..", module+".py")
}

// adaptBytecode returns the file that Python would have written on the simulated host. PEP 552 describes the header.
func (m *Image) adaptBytecode(name, file string) (content string, exists bool) {
	const flagsAt, timeAt, sizeAt, headerSize = 4, 8, 12, 16
	real, source := readBytes(file), sourceOf(name)
	if len(real) < headerSize || isInstallersFile(source) { // that source is adapted too
		return "", false
	}
	header := string(real[:headerSize])
	if hasTime := header[flagsAt:timeAt] == word(0); hasTime {
		realSource := sourceOf(file)
		st, err := os.Stat(realSource) // never from the cache, so that an edit is seen
		if err != nil || header[timeAt:sizeAt] != word(st.ModTime().Unix()) {
			return "", false
		}
		_, shown := m.attributesOf(source, realSource, fs.Info{Mode: fs.TypeRegular | uint32(st.Mode().Perm()), Modified: st.ModTime()})
		header = header[:timeAt] + word(shown.Unix()) + header[sizeAt:]
	}
	return installed.adapted(file, header+source, func() string { return header + withFileName(string(real[headerSize:]), source) }), true
}

func word(n int64) string { return string(binary.LittleEndian.AppendUint32(nil, uint32(n))) }

// withFileName replaces the path of the source in marshalled code. It is stored once, as a type, a length of one byte and the
// text, and nothing else has a length in bytes. Python corrects that path anyway, but only after it has allocated it.
func withFileName(code, source string) string {
	const maxLength, isReferenced, shortStrings = 255, 0x80, "zZ"
	suffix := strings.TrimPrefix(source, path.Join(source, "../../.."))
	at := strings.Index(code, suffix)
	if len(source) > maxLength || strings.ContainsFunc(source, func(r rune) bool { return r > '~' }) {
		return code
	}
	for start, end := at, at+len(suffix); start >= 2 && end-start <= maxLength; start-- {
		if code[start] == '/' && int(code[start-1]) == end-start && strings.IndexByte(shortStrings, code[start-2]&^isReferenced) >= 0 {
			return code[:start-1] + string([]byte{byte(len(source))}) + source + code[end:]
		}
	}
	return code
}
