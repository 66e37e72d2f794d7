package spec

import (
	"bytes"
	"encoding"
	"encoding/json"
	"reflect"
	"slices"
	"strconv"

	"github.com/zoobreak/zoobreak/internal/lib/textfile"
)

// withoutNeedlessQuotes returns the JSON of a File in which "3" is 3 wherever only a number can stand, and likewise "true".
// Templates and generators quote every value. Text that is no JSON is left for the decoder to report.
func withoutNeedlessQuotes(file []byte) []byte {
	text, err := textfile.Decode(file)
	if err != nil || !json.Valid(text) {
		return file
	}
	u := unquoter{bytes.Clone(text), json.NewDecoder(bytes.NewReader(text))}
	u.tokens.UseNumber()
	u.value(reflect.TypeFor[File]())
	return u.text
}

// unquoter replaces quotes by blanks, so that nothing moves. Its text is valid, so reading a token cannot fail.
type unquoter struct {
	text   []byte
	tokens *json.Decoder
}

// value passes one that will be read into the type t, which is nil if it is not known.
func (u unquoter) value(t reflect.Type) {
	token, _ := u.tokens.Token()
	switch token := token.(type) {
	case json.Delim:
		for u.tokens.More() {
			key := ""
			if token == '{' {
				name, _ := u.tokens.Token()
				key, _ = name.(string)
			}
			u.value(partOf(t, key))
		}
		u.tokens.Token()
	case string:
		end := int(u.tokens.InputOffset())
		if fitsUnquoted(token, t) && bytes.HasSuffix(u.text[:end], []byte(strconv.Quote(token))) {
			u.text[end-len(token)-2], u.text[end-1] = ' ', ' '
		}
	}
}

func fitsUnquoted(value string, t reflect.Type) bool {
	if t == nil || value == "null" || reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextUnmarshaler]()) {
		return false
	}
	zero := reflect.Zero(t)
	scalar := zero.CanInt() || zero.CanUint() || zero.CanFloat() || slices.Contains([]reflect.Type{reflect.TypeFor[bool](), reflect.TypeFor[diskMode]()}, t)
	return scalar && json.Unmarshal([]byte(value), reflect.New(t).Interface()) == nil
}
