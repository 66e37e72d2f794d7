package spec

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/zoobreak/zoobreak/internal/lib/textfile"
)

// fromYAML returns the JSON for a YAML document, with each value in the line in which the document has it. So one
// reader checks both forms, and its errors name the right line.
func fromYAML(file []byte) ([]byte, error) {
	text, err := textfile.Decode(file)
	if err != nil {
		return nil, err
	}
	var document, second yaml.Node
	d := yaml.NewDecoder(bytes.NewReader(text))
	if err = d.Decode(&document); err == io.EOF {
		return nil, errors.New("it is empty")
	}
	if err == nil {
		if err = d.Decode(&second); err == nil && second.Content[0].Tag != "!!null" {
			return nil, fmt.Errorf("line %d: a second document begins; a file has one scenario", second.Line)
		}
	}
	if err != nil && err != io.EOF {
		return nil, syntaxError(text, err)
	}
	w := jsonWriter{line: 1}
	w.node(document.Content[0], reflect.TypeFor[File](), 0)
	return w.text, w.err
}

type jsonWriter struct {
	text []byte
	line int
	err  error
}

// These bound what aliases expand to.
const maxDepth, maxExpanded = 32, 16 << 20

// node writes a value that will be read into the type t, which is nil if it is not known.
func (w *jsonWriter) node(n *yaml.Node, t reflect.Type, depth int) {
	if w.err == nil && len(n.Value) > maxExpanded {
		w.err = fmt.Errorf("line %d: the value has %d bytes, and the limit is %d; keep it in a file of its own", n.Line, len(n.Value), maxExpanded)
	}
	if w.err == nil && (depth > maxDepth || len(w.text) > maxExpanded) {
		w.err = fmt.Errorf("line %d: an alias contains itself, or the values add up to more than %d MiB", n.Line, maxExpanded>>20)
	}
	if w.err != nil {
		return
	}
	w.moveTo(n)
	switch n.Kind {
	case yaml.AliasNode:
		w.node(n.Alias, t, depth+1)
	case yaml.SequenceNode:
		w.text = append(w.text, '[')
		for i, element := range n.Content {
			w.separate(i)
			w.node(element, partOf(t, ""), depth+1)
		}
		w.text = append(w.text, ']')
	case yaml.MappingNode:
		w.text = append(w.text, '{')
		for i, p := range pairs(n, depth) {
			w.separate(i)
			w.moveTo(p.key)
			w.text = append(append(w.text, quoted(p.key.Value)...), ':')
			w.node(p.value, partOf(t, p.key.Value), depth+1)
		}
		w.text = append(w.text, '}')
	default:
		w.text = append(w.text, scalar(n, t)...)
	}
}

func (w *jsonWriter) moveTo(n *yaml.Node) {
	for ; w.line < n.Line; w.line++ {
		w.text = append(w.text, '\n')
	}
}

func (w *jsonWriter) separate(i int) {
	if i > 0 {
		w.text = append(w.text, ',')
	}
}

type pair struct{ key, value *yaml.Node }

// pairs returns the entries of a mapping, followed by those that "<<" merges into it and that it does not have.
func pairs(n *yaml.Node, depth int) (own []pair) {
	var merged []pair
	for i := 0; i+1 < len(n.Content) && depth <= maxDepth; i += 2 {
		key, value := n.Content[i], n.Content[i+1]
		sources := mappings(value)
		if key.Tag != "!!merge" || sources == nil {
			own = append(own, pair{key, value})
			continue
		}
		for _, source := range sources {
			merged = append(merged, pairs(source, depth+maxDepth/4)...)
		}
	}
	for _, m := range merged {
		if !slices.ContainsFunc(own, func(p pair) bool { return p.key.Value == m.key.Value }) {
			own = append(own, m)
		}
	}
	return own
}

// maxMerged bounds the mappings after one "<<", because merges nest.
const maxMerged = 8

// mappings returns the mappings that the value of "<<" names, or nil if it is anything else.
func mappings(value *yaml.Node) (all []*yaml.Node) {
	named := []*yaml.Node{value}
	if value.Kind == yaml.SequenceNode && len(value.Content) <= maxMerged {
		named = value.Content
	}
	for _, n := range named {
		if n = cmp.Or(n.Alias, n); n.Kind != yaml.MappingNode {
			return nil
		}
		all = append(all, n)
	}
	return all
}

// partOf returns the type of a field of a struct, or of an element of a list or map. It is nil if there is none.
func partOf(t reflect.Type, key string) (part reflect.Type) {
	switch {
	case t == nil:
	case t == reflect.TypeFor[json.RawMessage]() && key == "body", t == reflect.TypeFor[requestBody]():
		part = reflect.TypeFor[requestBody]()
	case t.Kind() == reflect.Slice || t.Kind() == reflect.Map:
		part = t.Elem()
	case t.Kind() == reflect.Struct:
		for _, f := range reflect.VisibleFields(t) {
			if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name == key {
				part = f.Type
			}
		}
	}
	if part != nil && part.Kind() == reflect.Pointer {
		return part.Elem()
	}
	return part
}

// booleans are the spellings of YAML 1.1 and 1.2, in lower case.
var booleans = map[string]string{"true": "true", "yes": "true", "on": "true", "false": "false", "no": "false", "off": "false"}

// scalar keeps a value as it was written, so that an argument such as 010, 1.10 or True reaches a command unchanged.
// Only where the type t asks for a boolean is True or yes one.
func scalar(n *yaml.Node, t reflect.Type) []byte {
	switch boolean := booleans[strings.ToLower(n.Value)]; {
	case n.Tag == "!!null":
		return []byte("null")
	case boolean != "" && t != nil && (t.Kind() == reflect.Bool || t == reflect.TypeFor[diskMode]() || t == reflect.TypeFor[ensemble]()):
		return []byte(boolean)
	case n.Tag == "!!bool" && boolean != "" && t == reflect.TypeFor[requestBody]():
		return []byte(boolean)
	case t == reflect.TypeFor[string]():
		return quoted(n.Value)
	case (n.Tag == "!!bool" || n.Tag == "!!int" || n.Tag == "!!float") && json.Valid([]byte(n.Value)):
		return []byte(n.Value)
	}
	return quoted(n.Value)
}

func quoted(s string) []byte {
	b, _ := json.Marshal(s) // a string always can be
	return b
}
