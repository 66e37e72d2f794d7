package driver

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/zoobreak/zoobreak/workloads/workload"
)

// A request is the line "ID HOST CALL [ARGUMENTS]". Its answer is a complete line with "ID ok [RESULT]", "ID fail [REASON]"
// or "ID unknown [REASON]". Each id is used once in a run, so neither a late answer nor other output can pass for it.

func requestID(n int) string { return "zb-" + strconv.Itoa(n) }

func request(id, host string, c workload.Call) string {
	return strings.Join(strings.Fields(strings.Join([]string{id, host, c.Name, c.Key, c.Old, c.Value, string(c.StepsJSON())}, " ")), " ")
}

// answer is what a program says about a call.
type answer struct {
	reply  workload.Reply
	err    error  // why it did not succeed; reply.Refused says that it certainly had no effect
	server string // the host that answered, if known
}

// afterID returns what follows the id in a line. Unfinished output may precede the id, even an answer that an exception
// has cut short, so the last occurrence counts.
func afterID(line, id string) (word, rest string, found bool) {
	at := strings.LastIndex(line, id+" ")
	if at < 0 {
		return "", "", false
	}
	word, rest, _ = strings.Cut(strings.TrimSpace(line[at+len(id):]), " ")
	return word, rest, true
}

// readAnswer reads a driver's line. Found is false for other output, such as a log of the request.
func readAnswer(kind workload.Kind, c workload.Call, id, line string) (a answer, found bool, err error) {
	word, rest, _ := afterID(line, id)
	if !slices.Contains([]string{"ok", "fail", "unknown"}, word) {
		return a, false, nil
	}
	words := slices.DeleteFunc(strings.Fields(rest), func(w string) bool {
		if w[0] == '@' {
			a.server, _, _ = strings.Cut(w[strings.LastIndex(w, "@")+1:], ":")
		}
		return w[0] == '@'
	})
	if rest = strings.Join(words, " "); word == "ok" {
		a.reply, err = readResult(kind, c, rest)
	} else {
		a.reply.Refused, a.err = word == "fail", errors.New(cmp.Or(rest, "the driver says "+word))
	}
	return a, true, err
}

var (
	number = regexp.MustCompile(`^-?\d+$`)
	// nothing is how languages print the absence of a value.
	nothing = []string{"None", "null", "NULL", "nil", "undefined"}
	// border matches a rule of a table, such as +----+.
	border = regexp.MustCompile(`^[+-]+$`)
)

// readResult reads numbers, which may be punctuated as lists, maps and tables are printed. Any other word is an error:
// taken as a value, it would turn a driver's mistake into lost writes.
func readResult(kind workload.Kind, c workload.Call, text string) (r workload.Reply, err error) {
	if isUnfinished(text) {
		return r, fmt.Errorf("the result of %s is incomplete; an answer must be one line", c.Name)
	}
	if kind == workload.Transactions {
		return readLists(c, text)
	}
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`[](){}"',:=|`, r) })
	words = slices.DeleteFunc(words, border.MatchString)
	if len(words) == 1 && slices.Contains(nothing, words[0]) {
		words = nil
	}
	want, fits := "nothing", len(words) == 0
	switch {
	case c.Name == workload.Append:
		want, fits = "the offset", len(words) == 1
	case c.Name == workload.Dequeue || c.Name == workload.Read && kind == workload.Register:
		want, fits = "one value, or nothing", len(words) <= 1
	case c.Name == workload.Read && kind == workload.Log:
		want, fits = "pairs of an offset and a value", len(words)%2 == 0
	case c.Name == workload.Read:
		want, fits = "the values", true
	}
	if !fits || slices.ContainsFunc(words, func(w string) bool { return !number.MatchString(w) }) {
		return r, fmt.Errorf("the result of %s must be %s; values and offsets are decimal numbers", c.Name, want)
	}
	switch {
	case c.Name == workload.Append:
		r.Offset, err = readOffset(words[0])
	case kind == workload.Log:
		r.Entries, err = readEntries(words)
	case kind == workload.Set:
		r.Values = append([]string{}, words...)
	case len(words) == 1:
		r.Value = words[0]
	}
	return r, err
}

// isUnfinished reports whether a list is still open at the end of a text. Node and pprint break a long one into lines.
func isUnfinished(text string) bool {
	open := 0
	for _, pair := range []string{"[]", "{}", "()"} {
		open += max(0, strings.Count(text, pair[:1])-strings.Count(text, pair[1:]))
	}
	return open > 0
}

// checkNoRowNumbers refuses a read of a collection in which each value seems to come with its position. No value below first
// is written, so these are distinct small numbers. Anything less regular is left to the checkers, as it may be corruption.
func checkNoRowNumbers(r workload.Reply, first int) error {
	values, small := r.All(), map[string]bool{}
	for _, v := range values {
		if n, err := strconv.Atoi(v); err == nil && n < first {
			small[v] = true
		}
	}
	if len(values) < 2 || 2*len(small) < min(len(values), first) {
		return nil
	}
	return fmt.Errorf("values begin at %d, so the smaller numbers must be row numbers or offsets in the place of values", first)
}

func readOffset(word string) (int64, error) {
	offset, err := strconv.ParseInt(word, 10, 64)
	if err != nil {
		return 0, fmt.Errorf("the offset %s does not fit in 64 bits", word)
	}
	return offset, nil
}

func readEntries(words []string) (map[int64]string, error) {
	entries := map[int64]string{}
	for pair := range slices.Chunk(words, 2) {
		offset, err := readOffset(pair[0])
		if err != nil {
			return nil, err
		}
		if other, twice := entries[offset]; twice && other != pair[1] {
			return nil, fmt.Errorf("one read has two values at offset %d; each pair is an offset, and then its value", offset)
		}
		entries[offset] = pair[1]
	}
	return entries, nil
}
