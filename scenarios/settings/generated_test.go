package settings

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var rewrite = flag.Bool("rewrite", false, "rewrite the files that are generated from the table")

// requireGenerated compares a file from the first line of want on.
func requireGenerated(t *testing.T, file, want string) {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	first, _, _ := strings.Cut(want, "\n")
	kept, _, _ := strings.Cut(string(text), first)
	if *rewrite {
		require.NoError(t, os.WriteFile(file, []byte(kept+want), 0o666))
		return
	}
	require.Equal(t, kept+want, string(text), "run: make settings")
}

func TestGeneratedReferencePage(t *testing.T) {
	page := "<!-- make settings writes the rest. -->\n\n| setting | meaning (default) |\n|---|---|\n"
	for _, r := range Rows {
		mark := ""
		if r.Affects&Verdict != 0 {
			mark = "†"
		}
		page += fmt.Sprintf("| `%s`%s | %s |\n", r.Name, mark, r.Usage())
	}
	requireGenerated(t, "../../docs/reference/settings.md", page)
}

// pytest must know its options before it can start zoobreak.
func TestGeneratedNamesForPytest(t *testing.T) {
	code := `"""The form and the help of each setting. "make settings" generates this file."""` + "\nSETTINGS = {\n"
	for _, r := range Rows {
		code += fmt.Sprintf("    %q: (\n        %q, %q),\n", r.Name, r.Form(), strings.ReplaceAll(r.Usage(), "%", "%%"))
	}
	code += "}\n# The numbers that some switches take.\nLEVELS = {\n"
	for _, r := range Rows {
		if levels := r.Levels(); levels != nil {
			code += fmt.Sprintf("    %q: %s,\n", r.Name, strings.ReplaceAll(fmt.Sprint(levels), " ", ", "))
		}
	}
	requireGenerated(t, "../../cmd/zoobreak/packages/python/zoobreak/_table.py", code+"}\n")
}

// An older JUnit answers only if it is asked for a key of its configuration.
func TestGeneratedNamesForJUnit(t *testing.T) {
	code := `package zoobreak;

/** The names of the settings. "make settings" generates this file. */
final class SettingNames {
    static final String[] ALL = {
`
	for _, r := range Rows {
		code += fmt.Sprintf("        %q,\n", r.Name)
	}
	code += "    };\n\n    private SettingNames() {}\n}\n"
	requireGenerated(t, "../../cmd/zoobreak/packages/java/src/main/java/zoobreak/SettingNames.java", code)
}
