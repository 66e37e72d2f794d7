package fieldtree

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
)

// Tree is a deep copy of a value.
type Tree struct {
	kind     reflect.Kind
	number   int64   // an integer, a bool, or the length of a slice or a map
	fraction float64 // a floating-point number
	text     string
	elements []Tree          // of a struct, an array or a slice
	entries  map[string]Tree // of a map
}

// maxValues bounds the cost of a copy, and ends that of a cycle.
const maxValues = 10_000

// Copy returns a copy of named values, or nil if they are too large or have a part that cannot be compared, such as a channel.
func Copy(values map[string]reflect.Value) *Tree {
	c := copier{left: maxValues}
	t := Tree{entries: map[string]Tree{}}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		t.entries[name] = c.copy(values[name])
	}
	if c.left < 0 {
		return nil
	}
	return &t
}

// copier has failed once left is negative.
type copier struct{ left int }

func (c *copier) copy(v reflect.Value) (t Tree) {
	c.left--
	t.kind = v.Kind()
	switch kind := t.kind; {
	case c.left < 0, !v.IsValid(), v.IsZero():
	case v.CanInt():
		t.number = v.Int()
	case v.CanUint():
		t.number = int64(v.Uint())
	case v.CanFloat():
		t.fraction = v.Float()
	case kind == reflect.Bool:
		t.number = 1
	case kind == reflect.String:
		t.text = v.String()
	case kind == reflect.Pointer, kind == reflect.Interface:
		return c.copy(v.Elem())
	case kind == reflect.Struct:
		t.elements = c.copyEach(v.NumField(), v.Field)
	case kind == reflect.Array:
		t.elements = c.copyEach(v.Len(), v.Index)
	case kind == reflect.Slice:
		t.number, t.elements = int64(v.Len()), c.copyEach(v.Len(), v.Index)
	case kind == reflect.Map:
		t.number, t.entries = int64(v.Len()), map[string]Tree{}
		for it := v.MapRange(); c.left >= 0 && it.Next(); {
			t.entries[fmt.Sprintf("%#v", it.Key())] = c.copy(it.Value())
		}
	default:
		c.left = -1
	}
	return t
}

func (c *copier) copyEach(n int, at func(int) reflect.Value) (all []Tree) {
	for i := 0; i < n && c.left >= 0; i++ {
		all = append(all, c.copy(at(i)))
	}
	return all
}

// element returns the zero Tree for an element that does not exist, as for one that has its zero value.
func (t Tree) element(i int) Tree {
	if i < len(t.elements) {
		return t.elements[i]
	}
	return Tree{}
}
