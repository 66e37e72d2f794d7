package golang

import (
	"encoding/binary"
	"strings"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// ReplaceVariables changes the runtime's copy of an environment that ends with some placeholders. The first of those become the
// entries, whose text goes to the end of the last. It reports false if the runtime has not made its copy yet.
func (b Process) ReplaceVariables(m *remote.Memory, placeholders int, entries []string) bool {
	const stringSize = 16
	list, count := m.U64(b.shift+b.runtime.variables), m.U64(b.shift+b.runtime.variables+8)
	if count == 0 {
		return false
	}
	text, last := strings.Join(entries, ""), list+(count-1)*stringSize
	space, size := m.U64(last), m.U64(last+8)
	if count < uint64(placeholders) || size <= uint64(len(text)) {
		remote.Fail("the runtime has other variables than it was given")
	}
	name, _, _ := strings.Cut(string(m.Bytes(space, size-uint64(len(text)))), "=")
	at := space + size - uint64(len(text))
	m.Write(at, []byte(text))
	m.Write(last+8, binary.LittleEndian.AppendUint64(nil, uint64(len(name+"="))))
	var headers []byte
	for _, entry := range entries {
		headers = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(headers, at), uint64(len(entry)))
		at += uint64(len(entry))
	}
	m.Write(list+(count-uint64(placeholders))*stringSize, headers)
	return true
}
