package calls

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// readBody reads JSON, or else lines. These become a list, with a list of words for each.
func readBody(body []byte, mustBeJSON bool) (node, error) {
	body = bytes.TrimSpace(bytes.TrimPrefix(body, []byte("\ufeff")))
	switch {
	case slices.Contains([]string{"", "null", "NULL", "None", "nil", "undefined"}, string(body)):
		return node{}, nil
	case !mustBeJSON && !bytes.ContainsAny(body[:1], `[{"`):
		return readLines(string(body)), nil
	case !json.Valid(body):
		return node{}, errors.New("the body is not one JSON value")
	}
	d := json.NewDecoder(bytes.NewReader(body))
	d.UseNumber()
	return readJSON(d), nil
}

func readLines(text string) node {
	separates := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(",:=", r) }
	lines := listOf()
	for line := range strings.Lines(text) {
		words := listOf()
		for word := range strings.FieldsFuncSeq(line, separates) {
			words.items = append(words.items, scalarOf(word))
		}
		if !words.isEmpty() {
			lines.items = append(lines.items, words)
		}
	}
	return lines
}

// readJSON reads the next value of a text that is valid.
func readJSON(d *json.Decoder) (n node) {
	switch token, _ := d.Token(); token {
	case nil:
		return n
	case json.Delim('['):
		n.kind = list
	case json.Delim('{'):
		n.kind = object
	default:
		return scalarOf(fmt.Sprint(token))
	}
	for d.More() {
		if n.kind == object {
			n.keys = append(n.keys, readJSON(d).text)
		}
		n.items = append(n.items, readJSON(d))
	}
	_, _ = d.Token() // the closing bracket
	return n
}

// fromBase64 decodes the scalars of a node.
func (n node) fromBase64() (node, error) {
	text, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(n.text, "="))
	if err != nil {
		return n, errors.New("the result is not in base64")
	}
	n.text, n.items = string(text), slices.Clone(n.items)
	for i := 0; i < len(n.items) && err == nil; i++ {
		n.items[i], err = n.items[i].fromBase64()
	}
	return n, err
}

// path names a part of a body. The zero value is not given, and names the whole.
type path struct {
	text  string
	steps []template // each is a key or an index; nil stands for every item
}

func (p path) given() bool { return p.text != "" }

// pathStep matches .key, ."key", [0], [] and [*], as jq and JSONPath write them.
var pathStep = regexp.MustCompile(`^(?:\.([^.\[\]"|\s]+)|\."([^"]+)"|\.?\[(\d*|\*)\])`)

func (s *Set) parsePath(text string) (path, error) {
	p := path{text: strings.TrimSpace(text)}
	rest := p.text
	if rest == "$" || strings.HasPrefix(rest, "$.") || strings.HasPrefix(rest, "$[") {
		rest = rest[1:]
	}
	for rest = "." + strings.TrimPrefix(rest, "."); rest != "" && rest != "."; {
		m := pathStep.FindStringSubmatch(rest)
		if m == nil {
			return p, fmt.Errorf("%q is not a path such as node.value, rows[0].id or items[].value", text)
		}
		name := m[1] + m[2] + m[3]
		step, err := s.parse(name)
		if err != nil {
			return p, err
		}
		if name == "" || name == "*" {
			step = nil
		}
		p.steps, rest = append(p.steps, step), rest[len(m[0]):]
	}
	return p, nil
}

// find returns the part that a path names. What the body lacks is null in it, and makes found false.
func (p path) find(n node, v variables) (part node, found bool) { return descend(n, p.steps, v) }

// descend leaves null for an item that lacks the rest of the path, so that the others keep their values and positions.
func descend(n node, steps []template, v variables) (part node, found bool) {
	switch {
	case len(steps) == 0:
		return n, true
	case steps[0] == nil:
		part, found = listOf(), n.kind != scalar
		for _, item := range n.items {
			inner, ok := descend(item, steps[1:], v)
			part.items, found = append(part.items, inner), found && ok
		}
		return part, found
	}
	name := steps[0].expand(v, verbatim)
	i := slices.Index(n.keys, name)
	if index, err := strconv.Atoi(name); err == nil && n.kind == list {
		i = index
	}
	if i < 0 || i >= len(n.items) {
		return node{}, false
	}
	return descend(n.items[i], steps[1:], v)
}
