package hunt_test

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var rewriteFormats = flag.Bool("rewrite", false, "write docs/reference/findings.md instead of comparing with it")

// format is a file of a finding, and the types that its JSON comes from.
type format struct {
	file, about string
	types       []string // path of the package from here, and name
}

var formats = []format{
	{"finding.json", "One object: the `finding`, whose fields are below, and how reliably it replays: in `reproduced` of `of` replays. `go doc reports.Record` describes the other fields, and `inputs` identifies [the real files that the run read](processes.md#when-a-replay-differs).", []string{"../history/outcome Finding"}},
	{"plan.json, original.json", "Each file has one plan: `plan.json` after shrinking, and `original.json` before. You can edit either, and give it to `zoobreak replay` or `run --plan`.", []string{"../scenarios Plan", "../workloads Op", "../sim/fault Clause"}},
	{"outcome.json", "One object: the result of running the plan. Its `verdict` is `pass`, `fail`, `vacuous` or `unknown`, and each of its `checks` has its `findings`. `go doc outcome.Outcome` describes all fields.", nil},
	{"history.jsonl", "One line per record, in order: `{\"op\": ...}`, `{\"fact\": ...}`, `{\"frame\": ...}`, `{\"disk\": ...}`, `{\"exchange\": ...}` or `{\"half_open\": ...}`. An `op` is a client operation, and a `fact` is an event of a server or of the simulator. A `frame` is a packet, and `disk` is a request to a guest's disk. An `exchange` is some traffic of a cluster's client, and `half_open` is a connection that outlived the server's end. A run with guests also has one line `{\"annotations\": ...}`, with the arguments of their requests and their call sites. The first line may be `{\"initial\": ...}`, with the state of ZooKeeper before the run. The last is `{\"end\": ...}`, which says when and how the run ended. Instants are nanoseconds since the start of the run. `go doc history.Op` and `go doc history.Fact` describe the chief records, and the page on histories says [how to write your own](histories.md#zoobreaks-format).", nil},
	{"trace.jsonl", "A line for each event of the run. `go doc outcome.TraceEvent` describes its fields.", nil},
	{"analysis.json", "One object, if `zoobreak analyse` has run: what the finding depends on. `go doc reports.Analysis` describes its fields.", nil},
	{"campaign.json", "One object, in the directory above: the data of `index.html`, for the last hunt or merge. Its schema lists the fields, and `go doc reports.Campaign` describes them.", nil},
	{"hunt.json", "One object, in the directory above: the progress of the hunt that writes there. `zoobreak ui` shows it, and `go doc reports.Progress` describes its fields.", nil},
}

const formatsHead = `# The files of a finding

A finding's directory holds all its data as JSON. The reports are rendered from these files, and
` + "`zoobreak report DIR`" + ` renders them again. Optional fields are omitted if they are empty. [docs/schemas](../schemas) has a JSON Schema for each
file; for a .jsonl file, the schema describes one line. In a clone, ` + "`go doc TYPE`" + ` describes a type that has no table here.

<!-- go test ./hunt -run Formats -rewrite updates the fields and types. Edit their descriptions here. -->
`

// The page lists every field of the types that users read or edit. Its descriptions are written for users and edited in the
// page; a new field starts with its source comment.
func TestFormatsAreWrittenDown(t *testing.T) {
	file := filepath.Join("..", "docs", "reference", "findings.md")
	page, err := os.ReadFile(file)
	require.NoError(t, err)
	var b strings.Builder
	b.WriteString(formatsHead)
	for _, f := range formats {
		heading := "\n## " + f.file + "\n"
		fmt.Fprintf(&b, "%s\n%s\n", heading, f.about)
		section := between(string(page), heading, "\n## ")
		for _, name := range f.types {
			dir, typ, _ := strings.Cut(name, " ")
			title := "\n**" + typ + "**\n"
			fmt.Fprintf(&b, "%s\n| field | type | |\n|---|---|---|\n%s", title, fields(t, dir, typ, between(section, title, "\n**")))
		}
	}
	if *rewriteFormats {
		require.NoError(t, os.WriteFile(file, []byte(b.String()), 0o644))
		return
	}
	require.Equal(t, string(page), b.String())
}

// between returns the text after from, up to the next to or the end.
func between(text, from, to string) string {
	_, rest, _ := strings.Cut(text, from)
	inside, _, _ := strings.Cut(rest, to)
	return inside
}

// fields returns a row for each field of a type that is written as JSON, with the descriptions of the present table.
func fields(t *testing.T, dir, typ, table string) (rows string) {
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	require.NoError(t, err)
	for _, file := range files {
		f, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ParseComments)
		require.NoError(t, err)
		ast.Inspect(f, func(n ast.Node) bool {
			spec, ok := n.(*ast.TypeSpec)
			if ok && spec.Name.Name == typ && !strings.HasSuffix(file, "_test.go") {
				for _, x := range spec.Type.(*ast.StructType).Fields.List {
					if embedded, ok := x.Type.(*ast.Ident); ok && x.Names == nil && x.Tag == nil {
						rows += fields(t, dir, embedded.Name, table)
					}
					rows += row(x, table)
				}
			}
			return true
		})
	}
	require.NotEmpty(t, rows, "%s has no %s", dir, typ)
	return rows
}

func row(x *ast.Field, table string) string {
	if x.Tag == nil {
		return ""
	}
	name, _, _ := strings.Cut(reflect.StructTag(strings.Trim(x.Tag.Value, "`")).Get("json"), ",")
	if name == "" || name == "-" {
		return ""
	}
	about := strings.Join(strings.Fields(x.Doc.Text()+" "+x.Comment.Text()), " ")
	about = strings.ReplaceAll(about, "|", "\\|") + " |"
	if present := between(table, "| `"+name+"` | ", "\n"); present != "" {
		_, about, _ = strings.Cut(present, " | ")
	}
	return fmt.Sprintf("| `%s` | %s | %s\n", name, types.ExprString(x.Type), about)
}
