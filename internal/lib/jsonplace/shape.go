package jsonplace

import (
	"cmp"
	"encoding"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// shape is what JSON a type accepts. A nil shape accepts anything.
type shape struct {
	reflect.Type
	nullable bool
	opens    byte    // '{' or '[' if the walker knows the parts; else 0
	fields   []field // of a struct
	element  *shape  // of a slice or map
}

type field struct {
	name     string
	optional bool // null is the same as leaving it out
	*shape
}

func (d *Decoder) shapeOf(t reflect.Type) *shape {
	if s := d.types[t]; s != nil {
		return s
	}
	if d.types == nil {
		d.types = map[reflect.Type]*shape{}
	}
	s := &shape{Type: t}
	d.types[t] = s
	for s.Kind() == reflect.Pointer {
		s.Type = s.Elem()
	}
	s.nullable = slices.Contains([]reflect.Kind{reflect.Slice, reflect.Map, reflect.Interface}, s.Kind()) ||
		reflect.PointerTo(s.Type).Implements(reflect.TypeFor[json.Unmarshaler]())
	switch {
	case readsItself(s.Type):
	case s.Kind() == reflect.Slice:
		s.opens, s.element = '[', d.shapeOf(s.Elem())
	case s.Kind() == reflect.Map:
		s.opens, s.element = '{', d.shapeOf(s.Elem())
	case s.Kind() == reflect.Struct:
		s.opens = '{'
		for _, f := range reflect.VisibleFields(s.Type) {
			name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
			if f.IsExported() && name != "-" && (!f.Anonymous || name != "") {
				optional := strings.Contains(options, "omit") || f.Type.Kind() == reflect.Pointer
				s.fields = append(s.fields, field{cmp.Or(name, f.Name), optional, d.shapeOf(f.Type)})
			}
		}
	}
	return s
}

func (s *shape) names() string {
	var all []string
	for _, f := range s.fields {
		all = append(all, f.name)
	}
	return strings.Join(all, ", ")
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

// lacksUnit reports whether a number is in the place of a duration.
func lacksUnit(t reflect.Type, value []byte) bool {
	reader, ok := reflect.New(t).Interface().(encoding.TextUnmarshaler)
	return ok && t.Kind() == reflect.Int64 && reader.UnmarshalText(fmt.Appendf(nil, "%ss", value)) == nil
}

// called says in words what is to be there.
func called(t reflect.Type) string {
	if readsItself(t) {
		return "a text"
	}
	switch t.Kind() {
	case reflect.String:
		return "a text"
	case reflect.Bool:
		return "true or false"
	case reflect.Float32, reflect.Float64:
		return "a number"
	case reflect.Slice:
		return "a list"
	case reflect.Struct, reflect.Map:
		return "an object"
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return "a whole number from 0, below " + fmt.Sprintf("2^%d", t.Bits())
	}
	return "a whole number"
}
