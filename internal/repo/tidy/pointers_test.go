package tidy

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEveryPointOfTheProtocolIsTakenCareOf(t *testing.T) {
	text, err := os.ReadFile(filepath.Join("..", "..", "..", idsPage))
	require.NoError(t, err)
	require.Len(t, pointRow.FindAllString(string(text), -1), 35)
	report(t, checkPointers(loaded(t).Packages, string(text)))
}

func TestPointersThatAreMissingOrLead(t *testing.T) {
	const two = "| A28.1 | first |\n| A28.2 | second |\n"
	for _, c := range []struct{ name, document, path, file, source, want string }{
		{"all is well", two, "node", "a.go", "// x does this (A28.1, A28.2).\n", ""},
		{"deeper", two, "node/tree", "a.go", "// A28.2, A28.1\n", ""},
		{"one is missing", two, "node", "a.go", "// A28.1\n", "no comment in node points to A28.2 (second): point to where it is taken care of"},
		{"elsewhere", two, "sim", "a.go", "// A28.1 A28.2\n", "no comment in node points to A28.1 (first): point to where it is taken care of"},
		{"in a test", two, "node", "a_test.go", "// A28.1 A28.2\n", "no comment in node points to A28.1 (first): point to where it is taken care of"},
		{"in a string", two, "node", "a.go", "var s = \"A28.1 A28.2\"\n", "no comment in node points to A28.1 (first): point to where it is taken care of"},
		{"to nothing", two, "node", "a.go", "// A28.1 A28.2 A28.3\n", "a comment points to A28.3, which docs/design/ids.md does not list"},
		{"a gap", "| A28.2 | second |\n", "node", "a.go", "// A28.2\n", "A28.2 is row 1 of the points: they are numbered from 1, without gaps"},
	} {
		syntax, err := parser.ParseFile(token.NewFileSet(), c.file, "package p\n\n"+c.source, parser.ParseComments)
		require.NoError(t, err)
		all := checkPointers([]*Package{{Path: c.path, Files: []File{{Name: c.file, Syntax: syntax}}}}, c.document)
		if c.want == "" {
			require.Empty(t, all, c.name)
			continue
		}
		require.NotEmpty(t, all, c.name)
		var sentences []string
		for _, x := range all {
			sentences = append(sentences, x.Sentence)
		}
		require.Contains(t, sentences, c.want, c.name)
	}
}
