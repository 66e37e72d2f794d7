package chain

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
)

// shortestWord is the length from which a word with a digit is unlikely to be in a message by chance.
const shortestWord = 4

// Identifiers returns the words of a text that are unlikely to be equal by chance.
func Identifiers(text string) []string {
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '-' })
	return slices.DeleteFunc(words, func(w string) bool { return len(w) < shortestWord || !strings.ContainsFunc(w, unicode.IsDigit) })
}

// numbered matches a thing and its number, as people write them.
var numbered = regexp.MustCompile(`\b(\pL{3,}) #?(\d+)\b`)

// Mentions returns what a message may be about: its identifiers, and then each way in which a key spells "order 4".
func Mentions(message string) []string {
	const mostOfEach = 20
	words := Identifiers(message)
	words = words[:min(len(words), mostOfEach)]
	for _, m := range numbered.FindAllStringSubmatch(message, mostOfEach) {
		for _, separator := range []string{"-", ":", "/", "_", ""} {
			words = append(words, m[1]+separator+m[2])
		}
	}
	return words
}

// traceable returns the word by which a written value can be followed. If the client has encoded the value, as in base64, that
// is the longest word of its write that no earlier call has, such as the id of a message.
func (s *search) traceable(value string, own []*protocol.Call) string {
	const shortestID = 12
	if slices.ContainsFunc(own, func(c *protocol.Call) bool { return contains(&c.Request, value) }) {
		return value
	}
	var id string
	for _, c := range filter(own, func(c *protocol.Call) bool { return c.Effect == protocol.Writes }) {
		earlier := s.calls[:slices.Index(s.calls, c)]
		for _, word := range Identifiers(c.Request.Text) {
			hasIt := func(e *protocol.Call) bool { return contains(&e.Request, word) }
			if len(word) >= shortestID && len(word) > len(id) && !slices.ContainsFunc(earlier, hasIt) {
				id = word
			}
		}
	}
	return cmp.Or(id, value)
}

// followValue adds the first and the last calls that contain the anchor's value: where it went, and where it was last seen.
func (s *search) followValue(a Anchor) {
	carriers := filter(s.calls, func(c *protocol.Call) bool {
		return served(c) >= a.From && (contains(&c.Request, a.Value) || contains(c.Reply, a.Value))
	})
	var distinct []*protocol.Call
	for i, c := range carriers {
		if i >= maxNearby && i < len(carriers)-maxCarriers {
			continue
		}
		if l := s.add(c, Nearby); l.Value == "" || l.Reason == Nearby { // a call with several values stays with the first
			l.Value, l.InReply = a.Value, !contains(&c.Request, a.Value)
		}
		if !slices.ContainsFunc(distinct, func(d *protocol.Call) bool { return repeats(c, d) }) {
			distinct = append(distinct, c)
		}
	}
	for i, c := range distinct {
		if i < maxCarriers || i >= len(distinct)-maxCarriers {
			s.add(c, Carries)
			s.addSequel(c)
		}
	}
	if len(carriers) > 0 {
		s.findRemoval(carriers[len(carriers)-1])
	}
}

// findRemoval adds the write that next replaced an object of a value's last carrier, with the read that it was based on.
func (s *search) findRemoval(carrier *protocol.Call) {
	for _, w := range s.calls {
		if !w.Replaces || w.Failed || w == carrier || w.To != carrier.To || w.Request.Arrived < carrier.Request.Arrived || w.Request.Arrived == clock.Never {
			continue
		}
		if i := slices.IndexFunc(carrier.Objects, func(o protocol.Object) bool { return slices.Contains(w.Objects, o) }); i >= 0 {
			s.addRival(w, carrier.Objects[i], Conflicts)
			s.add(w, Conflicts).Removes = true
			return
		}
	}
}

// findSource adds the last call by which the server that answered a read had come by its value. It may have cached that since.
func (s *search) findSource(value string, own []*protocol.Call) {
	if len(value) < cause.ShortestID || len(own) == 0 {
		return
	}
	read := own[len(own)-1]
	for _, c := range slices.Backward(s.calls) {
		if c.From == read.To && c.Decoded && served(c) <= served(read) && (contains(&c.Request, value) || contains(c.Reply, value)) {
			s.add(c, Carries).Value = value
			return
		}
	}
}

// addSequel adds the next calls between the two hosts of a call, which may confirm or undo it.
func (s *search) addSequel(c *protocol.Call) {
	next := filter(s.calls[slices.Index(s.calls, c)+1:], func(d *protocol.Call) bool {
		return d.From == c.From && d.To == c.To || d.From == c.To && d.To == c.From
	})
	for _, d := range next[:min(len(next), maxCarriers)] {
		s.add(d, Nearby)
	}
}

// repeats reports whether a reader could not tell two calls apart, but for their sizes.
func repeats(a, b *protocol.Call) bool {
	return a.From == b.From && a.To == b.To && (a.Request.Text == b.Request.Text || a.Request.Binary != nil && b.Request.Binary != nil)
}

// contains finds a value as a word. In binary data it also finds a number of 32 bits or more, in either byte order.
func contains(m *protocol.Message, value string) bool {
	switch {
	case m == nil:
		return false
	case m.Binary == nil:
		return cause.HasWord(m.Text, value) || isInBody(m, value)
	case bytes.Contains(m.Binary, []byte(value)):
		return true
	}
	n, err := strconv.ParseUint(value, 10, 32)
	return err == nil && (bytes.Contains(m.Binary, binary.LittleEndian.AppendUint32(nil, uint32(n))) ||
		bytes.Contains(m.Binary, binary.BigEndian.AppendUint32(nil, uint32(n))))
}

// isInBody finds a value in the part of a long message that its text leaves out. Only a quoted one counts: the framing has numbers too.
func isInBody(m *protocol.Message, value string) bool {
	return len(value) >= shortestWord && bytes.Contains(m.Bytes, []byte(`"`+value+`"`))
}

// followMention adds the requests that wrote something which the message of a failure names, such as the id of a payment,
// with what they did and what conflicted with them. A word that many requests have names nothing.
func (s *search) followMention(a Anchor) {
	const common = 12
	for _, word := range Mentions(a.Message) {
		writes := filter(s.calls, func(c *protocol.Call) bool {
			return c.Effect == protocol.Writes && !c.Failed && c.Request.Arrived <= a.Until && cause.HasWord(c.Request.Text, word)
		})
		if len(writes) == 0 || len(writes) > common {
			continue
		}
		for _, c := range last(writes, 2*maxCarriers) {
			s.add(c, Carries).Value = word
			root := cmp.Or(s.parent(c), c)
			s.add(root, Carries)
			if family := s.descend(root, maxDepth); len(family) > 0 {
				s.findConflicts(family)
			}
		}
		return
	}
}
