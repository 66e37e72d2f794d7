package main_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/require"
)

// validate holds the text of a file to the schema that is published for its name.
func validate(t *testing.T, file, text string) error {
	t.Helper()
	name, kind, _ := strings.Cut(strings.Replace(filepath.Base(file), "original", "plan", 1), ".")
	schema, err := jsonschema.NewCompiler().Compile("../../docs/schemas/" + name + ".schema.json")
	require.NoError(t, err)
	values := []string{text}
	if kind == "jsonl" {
		values = slices.Collect(strings.Lines(text))
	}
	for _, text := range values {
		v, err := jsonschema.UnmarshalJSON(strings.NewReader(text))
		require.NoError(t, err)
		if err := schema.Validate(v); err != nil {
			return err
		}
	}
	return nil
}

// requireSchemas validates all JSON in a directory.
func requireSchemas(t *testing.T, dir string) {
	t.Helper()
	for _, file := range matches(t, dir, "*.json*") {
		require.NoError(t, validate(t, file, contents(t, file)), file)
	}
}

// matches returns the files that a pattern names; there must be some.
func matches(t *testing.T, pattern ...string) []string {
	t.Helper()
	all, err := filepath.Glob(filepath.Join(pattern...))
	require.NoError(t, err)
	require.NotEmpty(t, all, pattern)
	return all
}

func TestSchemasRefuse(t *testing.T) {
	t.Parallel()
	dir := kept(t)
	requireSchemas(t, dir)
	for _, c := range []struct{ file, right, wrong, want string }{
		{"finding.json", `"rule"`, `"law"`, "missing property 'rule'"},
		{"plan.json", `"servers": 3`, `"servers": "3"`, "want integer"},
		{"outcome.json", `"fail"`, `"bad"`, "must be one of"},
		{"history.jsonl", "\n", "\n{}\n", "minProperties"},
		{"trace.jsonl", `"at"`, `"more":1,"at"`, "'more' not allowed"},
	} {
		require.ErrorContains(t, validate(t, c.file, strings.Replace(contents(t, dir, c.file), c.right, c.wrong, 1)), c.want)
	}
}
