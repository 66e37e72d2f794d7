package gojson

import (
	"cmp"
	"encoding"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"
)

// Name returns the name of T, without its package.
func Name[T any]() string {
	t := reflect.TypeFor[T]()
	return cmp.Or(t.Name(), t.String())
}

// Check returns why values of T cannot be stored, or nil.
func Check[T any]() error {
	_, err := new(mirror).of(reflect.TypeFor[T](), nil)
	return err
}

// Encode returns a value as JSON, with every field under its Go name.
func Encode[T any](value T) (string, error) {
	var m mirror
	t, err := m.of(reflect.TypeFor[T](), nil)
	if err != nil {
		return "", err
	}
	text, err := json.Marshal(reflect.NewAt(t, unsafe.Pointer(&value)).Interface())
	if err != nil {
		return "", fmt.Errorf("%+v cannot be stored: %w", value, err)
	}
	back, err := Decode[T](string(text))
	if err == nil && !m.custom && !reflect.DeepEqual(back, value) {
		err = fmt.Errorf("%#v cannot be stored: JSON turns it into %#v; use []byte for text that is not UTF-8", value, back)
	}
	return string(text), err
}

// Decode is the inverse of Encode. It refuses fields that T lacks.
func Decode[T any](text string) (value T, err error) {
	t, err := new(mirror).of(reflect.TypeFor[T](), nil)
	if err != nil {
		return value, err
	}
	d := json.NewDecoder(strings.NewReader(text))
	d.DisallowUnknownFields()
	if d.Decode(reflect.NewAt(t, unsafe.Pointer(&value)).Interface()) != nil { // its error would name the mirror
		return value, fmt.Errorf("%s is no value of type %s", text, Name[T]())
	}
	return value, nil
}

// mirror makes a type with the same memory layout as another, in which all fields are exported.
type mirror struct {
	custom bool // a part has its own encoding, as time.Time has, so equal values need not be deeply equal
}

// of mirrors t, which is a part of the outer types.
func (m *mirror) of(t reflect.Type, outer []reflect.Type) (reflect.Type, error) {
	if encodesItself(t) {
		m.custom = true
		return t, nil
	}
	if slices.Contains(outer, t) {
		return nil, fmt.Errorf("type %v cannot be stored: it contains itself; give it MarshalJSON and UnmarshalJSON", t)
	}
	outer = append(outer, t)
	switch t.Kind() {
	case reflect.Interface, reflect.Func, reflect.Chan, reflect.UnsafePointer:
		return nil, fmt.Errorf("type %v cannot be stored, because of %v; use a struct with a field for each case", outer[0], t)
	case reflect.Struct:
		return m.ofStruct(t, outer)
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return m.ofContainer(t, outer)
	}
	return t, nil
}

func (m *mirror) ofStruct(t reflect.Type, outer []reflect.Type) (reflect.Type, error) {
	fields := make([]reflect.StructField, t.NumField())
	for i := range fields {
		inner, err := m.of(t.Field(i).Type, outer)
		if err != nil {
			return nil, err
		}
		tag := reflect.StructTag(fmt.Sprintf("json:%q", t.Field(i).Name))
		fields[i] = reflect.StructField{Name: fmt.Sprint("F", i), Type: inner, Tag: tag}
	}
	return reflect.StructOf(fields), nil
}

func (m *mirror) ofContainer(t reflect.Type, outer []reflect.Type) (reflect.Type, error) {
	element, err := m.of(t.Elem(), outer)
	if err != nil {
		return nil, err
	}
	switch t.Kind() {
	case reflect.Pointer:
		return reflect.PointerTo(element), nil
	case reflect.Slice:
		return reflect.SliceOf(element), nil
	case reflect.Array:
		return reflect.ArrayOf(t.Len(), element), nil
	}
	return reflect.MapOf(t.Key(), element), nil
}

// encodesItself reports whether t has its own encoding. One that it inherits from an embedded field would drop the other fields.
func encodesItself(t reflect.Type) bool {
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		if f := t.Field(i); f.Anonymous && (hasEncoding(f.Type) || hasEncoding(reflect.PointerTo(f.Type))) {
			return false
		}
	}
	return hasEncoding(reflect.PointerTo(t))
}

func hasEncoding(t reflect.Type) bool {
	return t.Implements(reflect.TypeFor[json.Marshaler]()) && t.Implements(reflect.TypeFor[json.Unmarshaler]()) ||
		t.Implements(reflect.TypeFor[encoding.TextMarshaler]()) && t.Implements(reflect.TypeFor[encoding.TextUnmarshaler]())
}
