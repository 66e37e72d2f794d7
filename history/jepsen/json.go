package jepsen

import (
	"encoding/json"
	"errors"
	"io"
	"iter"
	"math"
	"strconv"
	"strings"
)

// jsonRecords yields the top-level values, and the elements of top-level arrays, one at a time. encoding/json checks
// the syntax; the conversion is ours because it must keep line numbers and see duplicate keys.
func jsonRecords(text string) iter.Seq2[Value, error] {
	return func(yield func(Value, error) bool) {
		if err := checkJSON(text); err != nil {
			yield(Nil, err)
			return
		}
		s := jsonScanner{scanner{rest: text, line: 1}}
		for inArray := false; s.skip(); {
			if s.rest[0] == ']' || s.rest[0] == '[' && !inArray {
				inArray = s.take(1) == "["
			} else if v, err := s.value(); !yield(v, err) || err != nil {
				return
			}
		}
	}
}

func checkJSON(text string) error {
	d := json.NewDecoder(strings.NewReader(text))
	for raw := (json.RawMessage{}); ; {
		start := int(d.InputOffset())
		if strings.TrimLeft(text[start:], " \t\n") == "" {
			return nil
		}
		cause := d.Decode(&raw)
		if cause == nil {
			continue
		}
		// The decoder's own offsets leave out the blanks between values.
		err, end := json.Unmarshal([]byte(text[start:]), &raw), len(text)
		if syntax := (*json.SyntaxError)(nil); errors.As(err, &syntax) {
			end = min(end, start+int(syntax.Offset))
		}
		line := int32(1 + strings.Count(strings.TrimRight(text[:end], "\n"), "\n"))
		if errors.Is(cause, io.ErrUnexpectedEOF) {
			return errorAt(line, "the file is truncated: it ends inside a JSON value")
		}
		return errorAt(line, "%v", err)
	}
}

// jsonScanner reads a text that is known to be valid.
type jsonScanner struct{ scanner }

// skip passes blanks and separators, and reports whether anything follows.
func (s *jsonScanner) skip() bool {
	for s.rest != "" && (isBlank[s.rest[0]] || s.rest[0] == ':') {
		s.take(1)
	}
	return s.rest != ""
}

func (s *jsonScanner) value() (v Value, err error) {
	v.line = s.line
	switch c := s.rest[0]; c {
	case '"':
		v.kind = quoted
		v.text, err = s.quoted()
	case '[', '{':
		v.kind = kind(c)
		err = s.collection(&v)
	default:
		v.text = jsonWord(s.word())
	}
	return v, err
}

// jsonWord converts null, and 1.0 to 1: JSON has only one kind of number.
func jsonWord(text string) string {
	if text == "null" {
		return Nil.text
	}
	if strings.ContainsAny(text, ".eE") {
		if f, err := strconv.ParseFloat(text, 64); err == nil && f == math.Trunc(f) && math.Abs(f) < 1<<53 {
			return strconv.FormatInt(int64(f), 10)
		}
	}
	return text
}

func (s *jsonScanner) collection(v *Value) error {
	if s.depth++; s.depth > maxDepth {
		return errorAt(s.line, "values are nested more than %d deep", maxDepth)
	}
	from := len(s.items)
	for s.take(1); s.skip() && s.rest[:1] != v.kind.closing(); {
		item, err := s.value()
		if err != nil {
			return err
		}
		s.items = append(s.items, item)
	}
	s.take(1)
	v.items = s.close(from)
	s.depth--
	return v.checkKeys()
}

// checkKeys refuses a map that has a key twice.
func (v Value) checkKeys() error {
	if v.kind != dictionary {
		return nil
	}
	seen := make(map[string]bool, 8)
	for i := 0; i < len(v.items); i += 2 {
		key := v.items[i]
		if key.kind != word && key.kind != quoted {
			continue
		}
		if seen[key.text] {
			return errorAt(key.line, "duplicate key %s", key.Short())
		}
		seen[key.text] = true
	}
	return nil
}
