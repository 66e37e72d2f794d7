package jsonplace

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/textfile"
)

// Error is something wrong at a place.
type Error struct {
	Path string // such as faults[2].at; empty: the whole
	Line int    // from 1
	Err  error
}

func (e *Error) Error() string {
	if e.Path == "" {
		return fmt.Sprintf("line %d: %v", e.Line, e.Err)
	}
	return fmt.Sprintf("line %d, %s: %v", e.Line, e.Path, e.Err)
}

func (e *Error) Unwrap() error { return e.Err }

// Decode reads a file in any encoding of package textfile into what v points to, as encoding/json does. It refuses
// duplicate keys, null for a required value, and keys that are not exactly the name of a field.
func Decode(file []byte, v any) error { return new(Decoder).Decode(file, v) }

// Decoder is Decode with options. Reusing one for many values of a type is faster.
type Decoder struct {
	IgnoreCase    bool // of field names, as encoding/json does
	IgnoreUnknown bool // fields, for files that a later release may have written
	// Unknown, if set, is asked about each key that is no field. It may have the key ignored, or say what to write instead.
	Unknown func(key string) (ignore bool, advice string)
	// Extra has further keys of the outermost object, whose values the caller reads itself.
	Extra []string

	types map[reflect.Type]*shape
}

// Prepared returns a decoder that has learned a type. Any number of goroutines may decode values of that type with it.
func Prepared[T any](d Decoder) *Decoder {
	d.shapeOf(reflect.TypeFor[T]())
	return &d
}

// Decode is like the function Decode.
func (d *Decoder) Decode(file []byte, v any) error {
	text, err := textfile.Decode(file)
	if err != nil {
		return err
	}
	return d.DecodeAt(1, text, v)
}

// DecodeAt reads a part of a decoded file that begins in the given line. Its error is an *Error.
func (d *Decoder) DecodeAt(line int, text []byte, v any) error {
	wrong := d.decode(text, v)
	if wrong == nil {
		return nil
	}
	wrong.Line += line - 1
	return wrong
}

func (d *Decoder) decode(text []byte, v any) *Error {
	if !json.Valid(text) {
		err, end := json.Unmarshal(text, new(json.RawMessage)), len(text)
		if syntax := (*json.SyntaxError)(nil); errors.As(err, &syntax) {
			end = int(syntax.Offset)
		}
		return &Error{Line: lineAt(text, end), Err: err}
	}
	root := d.shapeOf(reflect.TypeOf(v).Elem())
	for _, key := range d.Extra {
		wider := *root
		wider.fields = append(slices.Clip(root.fields), field{name: key})
		root = &wider
	}
	if wrong := (&walker{Decoder: d, text: text}).value(root, false); wrong != nil {
		return wrong
	}
	err := json.Unmarshal(text, v)
	if err == nil {
		return nil
	}
	if wrong := (&walker{Decoder: d, text: text, probe: true}).value(root, false); wrong != nil {
		return wrong
	}
	return &Error{Line: 1, Err: err}
}

func lineAt(text []byte, offset int) int {
	return 1 + bytes.Count(text[:min(offset, len(text))], []byte("\n"))
}
