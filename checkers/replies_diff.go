package checkers

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// mismatches lists the fields in which a reply differs from the expected one.
func mismatches(got, want wire.Reply) []outcome.Mismatch {
	return differing("", reflect.ValueOf(got), reflect.ValueOf(want))
}

func differing(prefix string, got, want reflect.Value) (all []outcome.Mismatch) {
	for i := range got.NumField() {
		name, g, w := prefix+got.Type().Field(i).Name, got.Field(i), want.Field(i)
		if g.Kind() == reflect.Struct {
			all = append(all, differing(name+".", g, w)...)
		} else if g, w := valueText(g), valueText(w); g != w {
			all = append(all, outcome.Mismatch{Field: name, Got: g, Want: w})
		}
	}
	return all
}

// replyText shows a reply without the fields that are zero: a Reply has those of every operation.
func replyText(r wire.Reply, err error) string {
	if err != nil {
		return fmt.Sprintf("undecodable bytes (%v)", err)
	}
	return valueText(reflect.ValueOf(r))
}

func valueText(v reflect.Value) string {
	var parts []string
	switch data, isBytes := v.Interface().([]byte); {
	case isBytes && data == nil:
		return "null"
	case isBytes:
		return fmt.Sprintf("%q", data)
	case v.Kind() == reflect.Slice:
		for i := range v.Len() {
			parts = append(parts, valueText(v.Index(i)))
		}
		return "[" + strings.Join(parts, " ") + "]"
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			if field := v.Type().Field(i); field.IsExported() && !v.Field(i).IsZero() {
				parts = append(parts, field.Name+":"+valueText(v.Field(i)))
			}
		}
		return "{" + strings.Join(parts, " ") + "}"
	}
	return fmt.Sprint(v.Interface())
}
