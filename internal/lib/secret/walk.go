package secret

import (
	"encoding/json"
	"reflect"
	"slices"
)

// Without returns v without secrets in any string or []byte that its exported fields, slices, maps and pointers lead to. So a
// field that is added to a record later cannot leak. It leaves out the keys of maps, enumerations, and the fields whose names
// are in except.
//
// V must have no cycle. It is not changed, and shares with the result whatever has no secret.
func Without[T any](m *Mask, v T, except ...string) T {
	if m == nil {
		return v
	}
	masked, _ := walker{m, except}.value(reflect.ValueOf(v))
	return masked.Interface().(T)
}

type walker struct {
	mask   *Mask
	except []string
}

func (w walker) value(v reflect.Value) (masked reflect.Value, changed bool) {
	switch v.Kind() {
	case reflect.String:
		return w.text(v)
	case reflect.Struct:
		return w.fields(v)
	case reflect.Slice:
		if v.Type().Elem() != reflect.TypeFor[byte]() {
			return w.elements(v)
		}
		if b := w.mask.replace(v.Bytes()); b != nil {
			return reflect.ValueOf(b).Convert(v.Type()), true
		}
	case reflect.Map:
		return w.members(v)
	case reflect.Pointer:
		if target, changed := w.value(v.Elem()); changed {
			return copyOf(target).Addr(), true
		}
	}
	return v, false
}

func (w walker) text(v reflect.Value) (masked reflect.Value, changed bool) {
	b := w.mask.replace([]byte(v.String()))
	if b == nil {
		return v, false
	}
	isJSON := v.Type().Implements(reflect.TypeFor[json.Marshaler]())
	if name := v.Type().Name(); name != "string" && name != "Path" && !isJSON { // an enumeration
		return v, false
	}
	// A type that holds JSON must still encode if the secret was a number in it, or all of it.
	if isJSON && !json.Valid(b) {
		b, _ = json.Marshal(string(b)) // a string always can be
	}
	return reflect.ValueOf(string(b)).Convert(v.Type()), true
}

func (w walker) fields(v reflect.Value) (masked reflect.Value, changed bool) {
	for i := range v.NumField() {
		if !v.Field(i).CanInterface() {
			continue
		}
		field, differs := w.value(v.Field(i))
		if !differs || slices.Contains(w.except, v.Type().Field(i).Name) {
			continue
		}
		if !changed {
			v, changed = copyOf(v), true
		}
		v.Field(i).Set(field)
	}
	return v, changed
}

func (w walker) elements(v reflect.Value) (masked reflect.Value, changed bool) {
	for i := range v.Len() {
		element, differs := w.value(v.Index(i))
		if !differs {
			continue
		}
		if !changed {
			v, changed = reflect.AppendSlice(reflect.Zero(v.Type()), v), true
		}
		v.Index(i).Set(element)
	}
	return v, changed
}

func (w walker) members(v reflect.Value) (masked reflect.Value, changed bool) {
	masked = v
	for key, member := range v.Seq2() {
		member, differs := w.value(member)
		if !differs {
			continue
		}
		if !changed {
			masked, changed = reflect.MakeMap(v.Type()), true
			for key, member := range v.Seq2() {
				masked.SetMapIndex(key, member)
			}
		}
		masked.SetMapIndex(key, member)
	}
	return masked, changed
}

func copyOf(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}
