package lines

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// The SDKs write what their languages print, which is not always the documented format.

// nonFinite matches how Python and C++ print the numbers that JSON lacks.
var nonFinite = regexp.MustCompile(`^(?i)-?(nan|inf(inity)?)`)

// repairJSON rewrites the object with which a text begins: it quotes numbers that are not finite, and escapes control characters
// in strings. It returns the object and its length in the text. The object is nil if it is beyond repair, or still incomplete.
func repairJSON(text []byte) (object []byte, length int, incomplete bool) {
	depth, inString := 0, false
	for i := 0; i < len(text); i++ {
		c, rest := text[i], text[i:]
		switch {
		case bytes.HasPrefix(rest, []byte("\n{")): // the next record
			return nil, 0, false
		case inString && c == '\\' && len(rest) > 1:
			object = append(object, c)
			i++
		case inString && c < ' ':
			object = fmt.Appendf(object, `\u%04x`, c)
			continue
		case c == '"':
			inString = !inString
		case inString:
		case c == '{':
			depth++
		case c == '}':
			depth--
		case nonFinite.Match(rest):
			word := nonFinite.Find(rest)
			object = strconv.AppendQuote(object, string(word))
			i += len(word) - 1
			continue
		}
		object = append(object, text[i])
		if depth > 0 {
			continue
		}
		if c != '}' || !json.Valid(object) {
			return nil, 0, false
		}
		return object, i + 1, false
	}
	return nil, 0, true
}

// repairAssertion gives the fields of an assertion their documented types. It returns any other record unchanged.
func repairAssertion(object []byte) []byte {
	var x struct {
		Fields map[string]json.RawMessage `json:"antithesis_assert"`
	}
	if json.Unmarshal(object, &x) != nil || x.Fields == nil {
		return object
	}
	for _, name := range []string{"condition", "hit", "must_hit"} {
		if value, ok := x.Fields[name]; ok {
			x.Fields[name] = strconv.AppendBool(nil, isTrue(value))
		}
	}
	for _, name := range []string{"id", "message"} {
		if value, ok := x.Fields[name]; ok && json.Unmarshal(value, new(string)) != nil {
			x.Fields[name], _ = json.Marshal(string(value)) // a string always encodes
		}
	}
	if json.Unmarshal(x.Fields["location"], new(sdkLocation)) != nil {
		delete(x.Fields, "location")
	}
	var repaired bytes.Buffer
	e := json.NewEncoder(&repaired)
	e.SetEscapeHTML(false)
	if e.Encode(x) != nil {
		return object
	}
	return repaired.Bytes()
}

// isTrue applies Python's rules, because its SDK writes a condition unconverted. The exception is the text "false", which is
// what a script writes with jq --arg.
func isTrue(value json.RawMessage) bool {
	if n, err := strconv.ParseFloat(string(value), 64); err == nil {
		return n != 0
	}
	var compact bytes.Buffer
	_ = json.Compact(&compact, value) // it is part of a valid object
	switch strings.ToLower(compact.String()) {
	case `false`, `"false"`, `null`, `""`, `[]`, `{}`:
		return false
	}
	return true
}
