package jsonplace

import (
	"bytes"
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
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

// Decode reads a text into what v points to, as encoding/json does, but knows no other field than those of v, each by its
// exact name. Its error is an *Error.
func Decode(text []byte, v any) error {
	var syntax *json.SyntaxError
	var whole json.RawMessage
	if err := json.Unmarshal(text, &whole); errors.As(err, &syntax) {
		return &Error{Line: lineAt(text, int(syntax.Offset)), Err: err}
	}
	if wrong := (walker{text: text}).value("", text, 0, reflect.TypeOf(v)); wrong != nil {
		return wrong
	}
	if err := json.Unmarshal(text, v); err != nil {
		return &Error{Line: 1, Err: err}
	}
	return nil
}

func lineAt(text []byte, offset int) int {
	return 1 + bytes.Count(text[:min(offset, len(text))], []byte("\n"))
}

// walker looks for the first value that cannot be read.
type walker struct{ text []byte }

func (w walker) fail(path string, at int, format string, args ...any) *Error {
	return &Error{path, lineAt(w.text, at), fmt.Errorf(format, args...)}
}

// value looks at a part of the text, which begins at an offset, as something of a type.
func (w walker) value(path string, part []byte, at int, t reflect.Type) *Error {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	at += len(part) - len(bytes.TrimLeft(part, " \t\r\n"))
	part = bytes.TrimSpace(part)
	switch {
	case readsItself(t) || string(part) == "null":
	case t.Kind() == reflect.Struct && part[0] == '{':
		return w.object(path, part, at, t)
	case t.Kind() == reflect.Slice && part[0] == '[':
		return w.list(path, part, at, t)
	}
	err := json.Unmarshal(part, reflect.New(t).Interface())
	var kind *json.UnmarshalTypeError
	if errors.As(err, &kind) {
		return w.fail(path, at, "it is %s, and must be %s", article(kind.Value), wanted(t, part))
	}
	if err != nil {
		return w.fail(path, at, "%w", err)
	}
	return nil
}

func readsItself(t reflect.Type) bool {
	p := reflect.PointerTo(t)
	return p.Implements(reflect.TypeFor[json.Unmarshaler]()) || p.Implements(reflect.TypeFor[encoding.TextUnmarshaler]())
}

func article(kind string) string {
	kind, _, _ = strings.Cut(kind, " ")
	return map[string]string{"bool": "true or false", "array": "a list", "object": "an object", "string": "a text", "number": "a number"}[kind]
}

// wanted says what is to be in the place of a value. A type that reads itself from a text, such as a duration, knows best what
// is wrong with it.
func wanted(t reflect.Type, value []byte) string {
	reader, ok := reflect.New(t).Interface().(encoding.TextUnmarshaler)
	if !ok {
		return called(t)
	}
	if err := reader.UnmarshalText(value); err != nil {
		return "a text: " + err.Error()
	}
	return "a text"
}

// called says in words what is to be there.
func called(t reflect.Type) string {
	switch t.Kind() {
	case reflect.String:
		return "a text"
	case reflect.Bool:
		return "true or false"
	case reflect.Slice:
		return "a list"
	case reflect.Struct, reflect.Map:
		return "an object"
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return "a whole number from 0, below " + fmt.Sprintf("2^%d", t.Bits())
	}
	return "a whole number"
}

func (w walker) object(path string, part []byte, at int, t reflect.Type) *Error {
	fields := fieldsOf(t)
	var wrong *Error
	each(part, func(name string, key, from int, value []byte) bool {
		i := slices.IndexFunc(fields, func(f field) bool { return f.name == name })
		if i < 0 {
			wrong = w.fail(join(path, name), at+key, "there is no such field; there are %s", names(fields))
		} else {
			wrong = w.value(join(path, name), value, at+from, fields[i].kind)
		}
		return wrong == nil
	})
	return wrong
}

func (w walker) list(path string, part []byte, at int, t reflect.Type) *Error {
	var wrong *Error
	i := 0
	each(part, func(_ string, _, from int, value []byte) bool {
		wrong = w.value(fmt.Sprintf("%s[%d]", path, i), value, at+from, t.Elem())
		i++
		return wrong == nil
	})
	return wrong
}

func join(path, name string) string { return strings.TrimPrefix(path+"."+name, ".") }

// each goes through an object or a list that is valid JSON: it tells the name of each value, if it has one, where that
// is, and where the value is.
func each(part []byte, visit func(name string, key, from int, value []byte) (more bool)) {
	d := json.NewDecoder(bytes.NewReader(part))
	opens, _ := d.Token()
	for d.More() {
		name, key := "", 0
		if opens == json.Delim('{') {
			t, _ := d.Token()
			name, key = t.(string), int(d.InputOffset())
		}
		var value json.RawMessage
		if d.Decode(&value) != nil || !visit(name, key, int(d.InputOffset())-len(value), value) {
			return
		}
	}
}

// field is one of a struct, as JSON has it.
type field struct {
	name string
	kind reflect.Type
}

func fieldsOf(t reflect.Type) (all []field) {
	for _, f := range reflect.VisibleFields(t) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if f.IsExported() && !f.Anonymous && name != "-" {
			all = append(all, field{cmp.Or(name, f.Name), f.Type})
		}
	}
	return all
}

func names(fields []field) string {
	var all []string
	for _, f := range fields {
		all = append(all, f.name)
	}
	return strings.Join(all, ", ")
}
