package guest

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
)

// dumpedGoroutine has its frames only in stack.
type dumpedGoroutine struct {
	goroutine
	stack *goroutines.Stack
	text  string
}

// dump returns the goroutines of programs, sorted by id. Most have not moved since the last time, and are not parsed again.
func (b *Bubble) dump() []dumpedGoroutine {
	s := b.sites
	n := b.dumpClients(s.buffer)
	for ; n == len(s.buffer); n = b.dumpClients(s.buffer) {
		s.buffer = make([]byte, 4*n)
	}
	s.dumped += n
	all := make([]dumpedGoroutine, 0, len(s.parsed)+1)
	for text := range bytes.SplitSeq(bytes.TrimSpace(s.buffer[:n]), []byte("\n\n")) {
		g, known := s.parsed[string(text)]
		if !known {
			header, _, _ := bytes.Cut(text, []byte("\n"))
			h := parseHeader(string(header))
			if h.bubble != b.turn.bubble || b.turn.isResident(h) {
				continue
			}
			g = s.parse(h, string(text))
		}
		all = append(all, g)
	}
	clear(s.parsed)
	for _, g := range all {
		s.parsed[g.text] = g
	}
	slices.SortFunc(all, func(g, h dumpedGoroutine) int { return g.id - h.id })
	return all
}

// parse completes the header of a goroutine. Programs wait at few places, so it seldom has to parse the frames.
func (s *callSites) parse(header goroutine, text string) dumpedGoroutine {
	_, frames, _ := strings.Cut(text, "\n")
	frames, creator, _ := strings.Cut(frames, "\ncreated by ")
	creator, _, _ = strings.Cut(creator, "\n")
	_, parent, _ := strings.Cut(creator, " in goroutine ")
	header.parent, _ = strconv.Atoi(parent)

	key := appendCalls(make([]byte, 0, 4096), frames)
	stack := s.printed[string(key)]
	if stack == nil {
		stack = s.stackWith(parseGoroutines(text)[0].frames)
		s.printed[string(key)] = stack
	}
	return dumpedGoroutine{header, stack, text}
}

// appendCalls appends printed frames without the values of their arguments.
func appendCalls(to []byte, frames string) []byte {
	for line := range strings.Lines(frames) {
		if open := strings.LastIndexByte(line, '('); line[0] != '\t' && open >= 0 {
			line = line[:open]
		}
		to = append(to, line...)
	}
	return to
}
