package jepsen

import (
	"fmt"
	"iter"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// SyntaxError says where a text is not what was expected.
type SyntaxError struct {
	Line int
	Text string
}

func (e *SyntaxError) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Text) }

func errorAt(line int32, format string, args ...any) error {
	return &SyntaxError{int(line), fmt.Sprintf(format, args...)}
}

// maxDepth keeps a file of brackets from exhausting the stack.
const maxDepth = 200

const blanks = " \t\r\n\v\f,"

// isBlank and endsWord classify bytes. A history has millions of short words, so strings.IndexAny would spend its time on this.
var isBlank, endsWord = byteSet(blanks), byteSet(blanks + `;"()[]{}`)

func byteSet(members string) (set [256]bool) {
	for _, b := range []byte(members) {
		set[b] = true
	}
	return set
}

// scanner reads EDN, and the forms outside it that Clojure prints in exceptions.
type scanner struct {
	rest  string
	line  int32
	depth int
	items []Value // of the collections that are open
}

// close returns the items from an index on as a collection of their own, so that each is allocated once.
func (s *scanner) close(from int) []Value {
	items := append([]Value(nil), s.items[from:]...)
	s.items = s.items[:from]
	return items
}

// ParseValues reads all EDN values of a text.
func ParseValues(text string) (all []Value, err error) {
	s := scanner{rest: text, line: 1}
	for {
		if err := s.skip(); err != nil || s.rest == "" {
			return all, err
		}
		v, err := s.value()
		if err != nil {
			return nil, err
		}
		all = append(all, v)
	}
}

// ednRecords yields the top-level values, and the elements of top-level vectors and lists, one at a time.
func ednRecords(text string) iter.Seq2[Value, error] {
	return func(yield func(Value, error) bool) {
		s := scanner{rest: text, line: 1}
		closing, opened := "", s.line
		for {
			switch err := s.skip(); {
			case err != nil:
				yield(Nil, err)
				return
			case s.rest == "":
				if closing != "" {
					yield(Nil, unclosed(opened, closing))
				}
				return
			case closing == "" && (s.rest[0] == '[' || s.rest[0] == '('):
				closing, opened = kind(s.take(1)[0]).closing(), s.line
			case closing == s.rest[:1]:
				s.take(1)
				closing = ""
			default:
				if v, err := s.value(); !yield(v, err) || err != nil {
					return
				}
			}
		}
	}
}

func unclosed(line int32, closing string) error {
	return errorAt(line, "expected %s for what is opened here, but the text ends", closing)
}

// skip passes blanks, commas, comments, metadata and what #_ discards.
func (s *scanner) skip() error {
	for len(s.rest) > 0 {
		switch c := s.rest[0]; {
		case isBlank[c]:
			s.take(1)
		case c == ';':
			comment, _, _ := strings.Cut(s.rest, "\n")
			s.take(len(comment))
		case c == '^' || strings.HasPrefix(s.rest, "#_"):
			if s.take(1); c == '#' {
				s.take(1)
			}
			if _, err := s.value(); err != nil {
				return err
			}
		default:
			return nil
		}
	}
	return nil
}

func (s *scanner) take(n int) string {
	taken := s.rest[:n]
	for i := range n {
		if taken[i] == '\n' {
			s.line++
		}
	}
	s.rest = s.rest[n:]
	return taken
}

func (s *scanner) value() (v Value, err error) {
	s.depth++
	defer func() { s.depth-- }()
	if s.depth > maxDepth {
		return v, errorAt(s.line, "values are nested more than %d deep", maxDepth)
	}
	if err := s.skip(); err != nil {
		return v, err
	}
	if v.line = s.line; s.rest == "" {
		return v, errorAt(s.line, "expected a value, but the text ends")
	}
	switch c := s.rest[0]; c {
	case '"':
		v.kind = quoted
		v.text, err = s.quoted()
	case '#':
		err = s.dispatch(&v)
	case '(', '[', '{':
		s.take(1)
		err = s.collection(&v, kind(c))
	default:
		if v.text = s.word(); v.text == "" {
			err = errorAt(s.line, "expected a value, found %q", s.rest[:1])
		}
	}
	return v, err
}

// dispatch reads what begins with #.
func (s *scanner) dispatch(v *Value) (err error) {
	switch s.rest[:min(2, len(s.rest))] {
	case "#{":
		s.take(2)
		return s.collection(v, set)
	case "##", "#'": // ##Inf, #'a/var
		v.text = s.word()
	case `#"`:
		v.text, err = s.regexp()
	case "#<":
		v.text, err = s.unreadable()
	default:
		s.take(1)
		v.kind, v.text, v.items = tagged, s.word(), make([]Value, 1)
		if v.text == "" {
			return errorAt(v.line, "expected a tag after #")
		}
		v.items[0], err = s.value()
	}
	return err
}

func (s *scanner) collection(v *Value, k kind) error {
	v.kind = k
	from := len(s.items)
	for {
		if err := s.skip(); err != nil {
			return err
		}
		if s.rest == "" {
			return unclosed(v.line, k.closing())
		}
		if s.rest[:1] == k.closing() {
			break
		}
		item, err := s.value()
		if err != nil {
			return err
		}
		s.items = append(s.items, item)
	}
	s.take(1)
	v.items = s.close(from)
	if k == dictionary && len(v.items)%2 != 0 {
		return errorAt(v.line, "a map needs a value for each key, and %s has none", v.items[len(v.items)-1].Short())
	}
	return nil
}

// word reads up to a delimiter. A character such as \( is a word, too.
func (s *scanner) word() string {
	end := 0
	if strings.HasPrefix(s.rest, `\`) && len(s.rest) > 1 {
		end = 2
	}
	for end < len(s.rest) && !endsWord[s.rest[end]] {
		end++
	}
	return s.take(end)
}

// closingQuote returns the index of the first unescaped quote at or after from, or -1.
func closingQuote(text string, from int) int {
	for i := from; i < len(text); i++ {
		switch text[i] {
		case '"':
			return i
		case '\\':
			i++
		}
	}
	return -1
}

func (s *scanner) regexp() (string, error) {
	end := closingQuote(s.rest, 2)
	if end < 0 {
		return "", unclosed(s.line, `"`)
	}
	return s.take(end + 1), nil
}

// unreadable reads #<Object ...>, as Clojure before 1.7 prints Java objects.
func (s *scanner) unreadable() (string, error) {
	for i, depth := 1, 0; i < len(s.rest); i++ {
		if s.rest[i] == '<' {
			depth++
		} else if s.rest[i] == '>' {
			if depth--; depth == 0 {
				return s.take(i + 1), nil
			}
		}
	}
	return "", unclosed(s.line, ">")
}

func (s *scanner) quoted() (string, error) {
	line, end := s.line, closingQuote(s.rest, 1)
	if end < 0 {
		return "", unclosed(line, `"`)
	}
	return unescape(s.take(end + 1)[1:end], line)
}

// unescape resolves the escapes of EDN and JSON strings.
func unescape(text string, line int32) (string, error) {
	if !strings.Contains(text, `\`) {
		return text, nil
	}
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		if text[i] != '\\' {
			b.WriteByte(text[i])
		} else if r, length := unicodeEscape(text[i:]); length > 0 {
			b.WriteString(r)
			i += length - 1
		} else if at := strings.IndexByte(`ntrbf"\/`, text[i+1]); at >= 0 {
			b.WriteByte("\n\t\r\b\f\"\\/"[at])
			i++
		} else {
			return "", errorAt(line+int32(strings.Count(text[:i], "\n")), "unknown escape %q in a string", text[i:i+2])
		}
	}
	return b.String(), nil
}

// unicodeEscape reads \uXXXX, or two of them that form a surrogate pair. Lone surrogates stay distinct (WTF-8).
func unicodeEscape(text string) (letter string, length int) {
	unit := func(text string) rune {
		if len(text) >= 6 && text[:2] == `\u` {
			if n, err := strconv.ParseUint(text[2:6], 16, 16); err == nil {
				return rune(n)
			}
		}
		return -1
	}
	r := unit(text)
	if r < 0 {
		return "", 0
	}
	if !utf16.IsSurrogate(r) {
		return string(r), 6
	}
	if pair := utf16.DecodeRune(r, unit(text[6:])); pair != utf8.RuneError {
		return string(pair), 12
	}
	return string([]byte{0xED, 0x80 | byte(r>>6)&0x3F, 0x80 | byte(r)&0x3F}), 6
}
