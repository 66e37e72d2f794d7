package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt/explain"
	"github.com/zoobreak/zoobreak/internal/lib/self"
)

func explainCommand() *cobra.Command {
	return &cobra.Command{
		Use: "explain [NAME]", Short: "Explain a rule, warning, fault or any other name",
		Long: `Explain describes a name from a finding or a list: what happens, what breaks, the fix, and a command that
shows it. Without a name it lists all of them.`,
		Example: `  zoobreak explain ME-belief`,
		RunE: func(c *cobra.Command, args []string) error {
			book := explain.Open(listed())
			if len(args) == 0 {
				return printIndex(c, book)
			}
			name := strings.Join(args, " ") // some have several words
			found := book.Find(name)
			if len(found) == 0 {
				return usage("nothing is called %q%s", name, suggest(book.Near(name)))
			}
			return printEntries(c, found)
		},
	}
}

func suggest(near []string) string {
	if len(near) == 0 {
		return "; see: zoobreak explain"
	}
	return "; did you mean " + strings.Join(near, ", ") + "?"
}

// entryLine is the JSON line of an explanation.
type entryLine struct {
	Type string `json:"type"`
	*explain.Entry
}

func printEntries(c *cobra.Command, all []*explain.Entry) error {
	for i, e := range all {
		e = withProgram(e)
		if asJSON(c) {
			if err := printJSON(c, entryLine{"explanation", e}); err != nil {
				return internal(err)
			}
			continue
		}
		if i > 0 {
			fmt.Fprintln(c.OutOrStdout())
		}
		if err := e.Write(c.OutOrStdout()); err != nil {
			return internal(err)
		}
	}
	return nil
}

// withProgram returns the entry with commands that start zoobreak as the user does.
func withProgram(e *explain.Entry) *explain.Entry {
	own := *e
	own.Commands = slices.Clone(e.Commands)
	for i, c := range own.Commands {
		if args, found := strings.CutPrefix(c.Line, "zoobreak "); found {
			own.Commands[i].Line = string(self.Program()) + " " + args
		}
	}
	return &own
}

func printIndex(c *cobra.Command, book *explain.Book) error {
	if asJSON(c) {
		return printEntries(c, book.Entries())
	}
	var items []item
	for _, e := range book.Entries() {
		items = append(items, item{Name: e.Name, Summary: strings.TrimSuffix(e.Label(), " "+e.Name) + ": " + e.Summary})
	}
	return printItems(c, items)
}
