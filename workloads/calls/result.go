package calls

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/workloads/workload"
)

// node is the content of a reply, whether that is JSON, lines or a value of Redis. Numbers stay text, so none is rounded.
type node struct {
	kind  nodeKind
	text  string   // of a scalar
	items []node   // of a list or an object
	keys  []string // of an object, one for each item
}

type nodeKind uint8

const (
	null nodeKind = iota
	scalar
	list
	object
)

func scalarOf(text string) node { return node{kind: scalar, text: text} }

func listOf(items ...node) node { return node{kind: list, items: items} }

func (n node) isEmpty() bool { return n.text == "" && len(n.items) == 0 }

func (n node) isTrue() bool {
	return slices.Contains([]string{"true", "1", "ok"}, strings.ToLower(n.text))
}

func (n node) isFalse() bool { return strings.EqualFold(n.text, "false") || n.text == "0" }

// only returns the item of a list that has one, at any depth, and null for a list that has none.
func (n node) only() node {
	switch {
	case n.kind == list && len(n.items) == 0:
		return node{}
	case n.kind == list && len(n.items) == 1:
		return n.items[0].only()
	}
	return n
}

// words returns the scalars in a node, through lists of any depth. They are printable, because a later call may send one back.
func (n node) words() ([]string, error) {
	all := []string{}
	if n.kind == object {
		return nil, errors.New("a JSON object is in the place of a value; name its field under result, as in result: items[].value")
	}
	if text := strings.TrimSuffix(strings.TrimSpace(n.text), ".0"); text != "" {
		quoted := strconv.QuoteToASCII(text)
		all = append(all, quoted[1:len(quoted)-1])
	}
	for _, item := range n.items {
		inner, err := item.words()
		if err != nil {
			return nil, err
		}
		all = append(all, inner...)
	}
	return all, nil
}

func isDigits(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }

var errCorrupt = errors.New("each value must be one decimal number")

// readResult returns the result of a call that has one. With errCorrupt it is complete, but has a value that no client writes.
func readResult(kind workload.Kind, call string, n node) (workload.Reply, error) {
	r, err := readShape(kind, call, n)
	isCorrupt := func(value string) bool { return value != "" && !isDigits(value) }
	if err == nil && (isCorrupt(r.Value) || slices.ContainsFunc(r.All(), isCorrupt)) {
		err = errCorrupt
	}
	return r, err
}

func readShape(kind workload.Kind, call string, n node) (r workload.Reply, err error) {
	if kind == workload.Log && call == workload.Read {
		r.Entries, err = readEntries(n)
		return r, err
	}
	words, err := n.words()
	switch {
	case err != nil:
	case kind == workload.Set:
		r.Values = words
	case call == workload.Append && len(words) != 1:
		err = errors.New("the result of append must be its offset")
	case call == workload.Append:
		r.Offset, err = readOffset(words[0])
	case len(words) > 1:
		err = fmt.Errorf("the result of %s must be one value, or nothing", call)
	case len(words) == 1:
		r.Value = words[0]
	}
	return r, err
}

var errNoOffsets = errors.New("each entry of a log must be a pair of an offset and a value")

// readEntries takes a list of pairs, or an object whose keys are offsets. A flat list is refused: it may have only values.
func readEntries(n node) (map[int64]string, error) {
	if n.text != "" {
		return nil, errNoOffsets
	}
	entries := map[int64]string{}
	for i, entry := range n.items {
		if n.kind == object {
			entry = listOf(scalarOf(n.keys[i]), entry)
		}
		pair, err := entry.words()
		if err != nil {
			return nil, err
		}
		if len(pair) != 2 {
			return nil, errNoOffsets
		}
		offset, err := readOffset(pair[0])
		if err != nil {
			return nil, err
		}
		if other, twice := entries[offset]; twice && other != pair[1] {
			pair[1] = other + " and " + pair[1] // which is corrupt
		}
		entries[offset] = pair[1]
	}
	return entries, nil
}

func readOffset(number string) (int64, error) {
	offset, err := strconv.ParseInt(number, 10, 64)
	if err != nil {
		return 0, fmt.Errorf("the offset %.40s is not a decimal number that fits in 64 bits", number)
	}
	return offset, nil
}

// numbered returns the entries of a log whose offsets are positions. An empty item is a gap.
func numbered(values []node, first int64) node {
	entries := listOf()
	for i, v := range values {
		if !v.isEmpty() {
			entries.items = append(entries.items, listOf(scalarOf(strconv.FormatInt(first+int64(i), 10)), v))
		}
	}
	return entries
}
