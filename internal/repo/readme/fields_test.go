package readme

import (
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// schema is the part of a JSON Schema that names fields.
type schema struct {
	Ref          string            `json:"$ref"`
	Defs         map[string]schema `json:"$defs"`
	Properties   map[string]schema
	Items        *schema
	AnyOf, OneOf []schema
}

// fields returns the dotted paths of all fields below s. The items of a list have the path of the list.
func (s schema) fields(prefix string, defs map[string]schema) (all []string) {
	for name, field := range s.Properties {
		all = append(all, prefix+name)
		all = append(all, field.fields(prefix+name+".", defs)...)
	}
	forms := slices.Concat(s.AnyOf, s.OneOf)
	if s.Items != nil {
		forms = append(forms, *s.Items)
	}
	if s.Ref != "" {
		forms = append(forms, defs[path.Base(s.Ref)])
	}
	for _, form := range forms {
		all = append(all, form.fields(prefix, defs)...)
	}
	return all
}

var (
	fieldRow = regexp.MustCompile("(?m)^\\| `([$a-z0-9_.]+)` \\| \\S")
	knobLine = regexp.MustCompile(`(?m)^((?:knobs|modes)\.\w+) `)
)

func TestTheReferenceListsTheFieldsOfTheSchema(t *testing.T) {
	t.Parallel()
	var s schema
	require.NoError(t, json.Unmarshal([]byte(document(t, "scenarios/spec/scenario.schema.json")), &s))
	var listed []string
	for _, m := range fieldRow.FindAllStringSubmatch(document(t, "docs/reference/scenario-file.md"), -1) {
		listed = append(listed, m[1])
	}
	for _, row := range settings.Rows { // they have their own page
		if row.NotInFiles == "" && !slices.Contains(listed, row.Key()) {
			listed = append(listed, row.Key())
		}
	}
	knobs, code := call(t, "list", "knobs") // the page sends its readers there
	require.Zero(t, code)
	for _, m := range knobLine.FindAllStringSubmatch(knobs, -1) {
		if field := "fixed." + m[1]; !slices.Contains(listed, field) {
			listed = append(listed, field)
		}
	}
	require.Contains(t, listed, "roles.patterns.match")
	require.ElementsMatch(t, slices.Compact(slices.Sorted(slices.Values(s.fields("", s.Defs)))), listed) // several forms may share a field
}
