package calls

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/workloads/workload"
)

// The variables that every workload has.
const (
	hostVariable     = "HOST"
	keyVariable      = "KEY"
	oldVariable      = "OLD"
	valueVariable    = "VALUE"
	instanceVariable = "ZOOBREAK_INSTANCE"
)

var ownVariables = []string{hostVariable, keyVariable, oldVariable, valueVariable, instanceVariable}

// base64Suffix after the name of any variable encodes its value.
const base64Suffix = "_BASE64"

// template is a text with variables. It is parsed once, so no value is ever read as syntax.
type template []part

// part is a literal text, or a variable with the text that names it.
type part struct {
	text, variable string
	base64         bool
}

var (
	reference = regexp.MustCompile(`\$\$|\$\{[^}]*\}|\$[A-Za-z_]\w*`)
	// Other words after a dollar sign belong to the server's language, such as $set and $1.
	meantAsVariable = regexp.MustCompile(`^\$(\{.*|[A-Z][A-Z0-9_]+)$`)
)

func (s *Set) parse(text string) (t template, err error) {
	end := 0
	for _, at := range reference.FindAllStringIndex(text, -1) {
		written := text[at[0]:at[1]]
		name := strings.Trim(written, "${}")
		plain := strings.TrimSuffix(name, base64Suffix)
		p := part{text: written}
		switch {
		case written == "$$":
			p.text = "$"
		case s.defines(name):
			p.variable = name
		case s.defines(plain):
			p.variable, p.base64 = plain, true
		case meantAsVariable.MatchString(written):
			return nil, fmt.Errorf("%s is not among $%s, nor in the workload's env; write $$ for a dollar sign",
				written, strings.Join(ownVariables, ", $"))
		}
		t, end = append(t, part{text: text[end:at[0]]}, p), at[1]
	}
	return append(t, part{text: text[end:]}), nil
}

func (s *Set) defines(name string) bool {
	_, inEnv := s.env[name]
	return inEnv || slices.Contains(ownVariables, name)
}

// variables are those of one call.
type variables struct {
	call      workload.Call
	host      string
	instance  int
	env       map[string]string
	forPeople bool // only the host and the arguments are replaced
}

// sample returns variables with which to check a template. Those of real calls differ only in letters and digits.
func (s *Set) sample() variables {
	return variables{call: workload.Call{Key: "k1", Old: "1001", Value: "1002"}, host: "host1", instance: 1, env: s.env}
}

// of returns the value of a part, or false if its text stands for itself.
func (v variables) of(p part) (value string, ok bool) {
	switch p.variable {
	case "":
	case hostVariable:
		value, ok = v.host, true
	case keyVariable:
		value, ok = v.call.Key, true
	case oldVariable:
		value, ok = v.call.Old, true
	case valueVariable:
		value, ok = v.call.Value, true
	case instanceVariable:
		value, ok = strconv.Itoa(v.instance), !v.forPeople
	default:
		value, ok = v.env[p.variable], !v.forPeople
	}
	if p.base64 {
		value = toBase64(value)
	}
	return value, ok
}

// An escaper returns a value in the form that keeps it data, given the text before it.
type escaper func(before, value string) string

func (t template) expand(v variables, escape escaper) string {
	var b strings.Builder
	for _, p := range t {
		if value, ok := v.of(p); ok {
			b.WriteString(escape(b.String(), value))
		} else {
			b.WriteString(p.text)
		}
	}
	return b.String()
}

func verbatim(_, value string) string { return value }

func inURL(_, value string) string { return percentEncode(value) }

// inJSON makes a value a part of the string that it is in. Elsewhere it is a number or a boolean if it can be, or else a string.
func inJSON(before, value string) string {
	inString := false
	for i := 0; i < len(before); i++ {
		switch before[i] {
		case '\\':
			i++
		case '"':
			inString = !inString
		}
	}
	if inString || json.Valid([]byte(value)) && !strings.ContainsAny(value, "\"[{ \t\r\n") {
		return inJSONString(value)
	}
	return `"` + inJSONString(value) + `"`
}

func inJSONString(value string) string {
	quoted, _ := json.Marshal(value) // a string always encodes
	return string(quoted[1 : len(quoted)-1])
}

// percentEncode suits every part of a URL, and forms. A plus sign would be a blank only in a query.
func percentEncode(value string) string {
	return strings.ReplaceAll(url.QueryEscape(value), "+", "%20")
}

func toBase64(value string) string { return base64.StdEncoding.EncodeToString([]byte(value)) }
