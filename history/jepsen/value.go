package jepsen

import (
	"math/big"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Value is an EDN value. JSON values are converted to it.
type Value struct {
	kind  kind
	line  int32   // where it begins
	text  string  // a word as written, a string without its quotes, or a tag
	items []Value // a collection's elements, a map's keys and values alternately, or the one tagged value
}

type kind byte

const (
	word       kind = 0 // a number, keyword, symbol, character or regular expression
	quoted     kind = '"'
	list       kind = '('
	vector     kind = '['
	dictionary kind = '{'
	set        kind = '#'
	tagged     kind = 't'
)

func (k kind) closing() string {
	switch k {
	case list:
		return ")"
	case vector:
		return "]"
	}
	return "}"
}

// Nil is the value of an absent field.
var Nil = Value{text: "nil"}

// Quote returns a string value.
func Quote(text string) Value { return Value{kind: quoted, text: text} }

// IsNil reports whether v is nil.
func (v Value) IsNil() bool { return v.kind == word && v.text == Nil.text }

// IsKeyword reports whether v is a keyword.
func (v Value) IsKeyword() bool { return v.kind == word && strings.HasPrefix(v.text, ":") }

// Int returns the value of an integer that fits in 64 bits.
func (v Value) Int() (int64, bool) {
	if !v.isNumber() {
		return 0, false
	}
	n, err := strconv.ParseInt(strings.TrimSuffix(v.text, "N"), 10, 64)
	return n, err == nil
}

func (v Value) isNumber() bool {
	digits := v.text
	for digits != "" && (digits[0] == '+' || digits[0] == '-') {
		digits = digits[1:]
	}
	return v.kind == word && digits != "" && '0' <= digits[0] && digits[0] <= '9'
}

// Text returns the content of a string.
func (v Value) Text() (string, bool) { return v.text, v.kind == quoted }

// Name returns a keyword without its colon, or a string, which is how JSON writes keywords. Otherwise it returns "".
func (v Value) Name() string {
	if v.kind == quoted || v.IsKeyword() {
		return strings.TrimPrefix(v.text, ":")
	}
	return ""
}

// Sequence returns the elements of a vector or list.
func (v Value) Sequence() ([]Value, bool) { return v.items, v.kind == vector || v.kind == list }

// Elements returns the elements of a vector, list or set.
func (v Value) Elements() ([]Value, bool) {
	return v.items, v.kind == vector || v.kind == list || v.kind == set
}

// Entries returns the keys and values of a map, alternately.
func (v Value) Entries() ([]Value, bool) { return v.items, v.kind == dictionary }

// Pair returns the elements of a sequence of two.
func (v Value) Pair() (first, second Value, ok bool) {
	if items, ok := v.Sequence(); ok && len(items) == 2 {
		return items[0], items[1], true
	}
	return Nil, Nil, false
}

var escapes = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\t", `\t`, "\r", `\r`)

// String returns the value as EDN on one line.
func (v Value) String() string { return v.format(false) }

// Canonical returns EDN that is the same for two values exactly if Clojure's = holds for them: lists equal vectors,
// maps and sets have no order, 1 equals 1N but not 1.0.
func (v Value) Canonical() string { return v.format(true) }

// Short returns the value for a message.
func (v Value) Short() string {
	s := []rune(v.String())
	if len(s) > 60 {
		return string(s[:60]) + "..."
	}
	return string(s)
}

func (v Value) format(canonical bool) string {
	switch {
	case v.kind == quoted:
		return `"` + escapes.Replace(v.text) + `"`
	case canonical && v.isNumber():
		return canonicalNumber(v.text)
	case v.kind == word:
		return v.text
	case v.kind == tagged:
		return "#" + v.text + " " + v.items[0].format(canonical)
	case canonical && v.kind == list:
		v.kind = vector
	}
	parts := make([]string, 0, len(v.items))
	for i, item := range v.items {
		if text := item.format(canonical); v.kind == dictionary && i%2 == 1 {
			parts[i/2] += " " + text
		} else {
			parts = append(parts, text)
		}
	}
	if canonical && (v.kind == dictionary || v.kind == set) {
		sorting.Values(parts)
	}
	opening := string(v.kind)
	if v.kind == set {
		opening = "#{"
	}
	return opening + strings.Join(parts, " ") + v.kind.closing()
}

// canonicalNumber keeps Clojure's categories apart: integers and ratios, floats, and decimals.
func canonicalNumber(text string) string {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return strconv.FormatInt(n, 10)
	}
	if n, ok := new(big.Int).SetString(strings.TrimSuffix(text, "N"), 0); ok {
		return n.String()
	}
	if strings.Contains(text, "/") {
		if r, ok := new(big.Rat).SetString(text); ok {
			return r.RatString()
		}
	}
	if digits, ok := strings.CutSuffix(text, "M"); ok && strings.Contains(digits, ".") && !strings.ContainsAny(digits, "eE") {
		return strings.TrimSuffix(strings.TrimRight(digits, "0"), ".") + "M"
	}
	f, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return text
	}
	if text = strconv.FormatFloat(f, 'g', -1, 64); !strings.ContainsAny(text, ".e") {
		text += ".0"
	}
	return text
}
