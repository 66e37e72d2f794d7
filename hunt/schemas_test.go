package hunt_test

import (
	"cmp"
	"encoding"
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// historyLine is what history.Log.WriteLines writes: exactly one field is set.
type historyLine struct {
	Op    *history.Op    `json:"op,omitempty"`
	Fact  *history.Fact  `json:"fact,omitempty"`
	Frame *history.Frame `json:"frame,omitempty"`
	End   *history.End   `json:"end,omitempty"`

	Initial *history.Initial `json:"initial,omitempty"`
}

// The published schemas are those of the types that are written. Tests of cmd/zoobreak hold real files to them.
func TestFormatsHaveSchemas(t *testing.T) {
	for file, value := range map[string]any{
		hunt.FindingFile: hunt.Saved{}, hunt.PlanFile: scenarios.Plan{}, hunt.OutcomeFile: outcome.Outcome{},
		hunt.HistoryFile: historyLine{}, hunt.TraceFile: hunt.TraceEvent{}, hunt.AnalysisFile: reports.Analysis{},
		reports.CampaignFile: reports.Campaign{}, reports.ProgressFile: reports.Progress{},
	} {
		name, kind, _ := strings.Cut(file, ".")
		defs := definitions{}
		s := defs.fields(reflect.TypeOf(value))
		s["$schema"], s["$defs"], s["title"] = "https://json-schema.org/draft/2020-12/schema", defs, "zoobreak's "+file
		s["description"] = "docs/reference/findings.md says what the fields mean."
		if kind == "jsonl" {
			s["title"] = "A line of zoobreak's " + file
		}
		if file == hunt.HistoryFile {
			s["minProperties"], s["maxProperties"] = 1, 1
		}
		published := filepath.Join("..", "docs", "schemas", name+".schema.json")
		if *rewriteFormats {
			require.NoError(t, os.WriteFile(published, hunt.Encode(s), 0o644))
		}
		require.Equal(t, read(t, published), string(hunt.Encode(s)), "after an intended change: go test ./hunt -run Formats -rewrite")
	}
}

type schema map[string]any

// definitions are the schemas of structs, by name.
type definitions map[string]schema

// of knows the types that write themselves.
func (d definitions) of(t reflect.Type) schema {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	switch reflect.Zero(t).Interface().(type) {
	case outcome.Verdict:
		return schema{"enum": []outcome.Verdict{outcome.Pass, outcome.Fail, outcome.Vacuous, outcome.Unknown}}
	case scenarios.Noise:
		return schema{"oneOf": []schema{d.of(reflect.TypeFor[uint64]()), d.ofKind(t)}}
	case history.JSON:
		return schema{}
	case json.RawMessage:
		return schema{"type": "object"}
	case []byte:
		return schema{"type": []string{"string", "null"}, "contentEncoding": "base64"}
	case encoding.TextMarshaler:
		return schema{"type": "string"}
	case json.Marshaler:
		panic("say here how " + t.String() + " writes itself")
	}
	return d.ofKind(t)
}

func (d definitions) ofKind(t reflect.Type) schema {
	switch zero := reflect.Zero(t); {
	case zero.CanInt():
		return schema{"type": "integer"}
	case zero.CanUint():
		return schema{"type": "integer", "minimum": 0}
	case zero.CanFloat():
		return schema{"type": "number"}
	case t.Kind() == reflect.Bool:
		return schema{"type": "boolean"}
	case t.Kind() == reflect.String:
		return schema{"type": "string"}
	case t.Kind() == reflect.Slice || t.Kind() == reflect.Array:
		return schema{"type": []string{"array", "null"}, "items": d.of(t.Elem())}
	case t.Kind() == reflect.Map:
		return schema{"type": []string{"object", "null"}, "additionalProperties": d.of(t.Elem())}
	}
	if _, known := d[t.String()]; !known {
		d[t.String()] = nil // a struct may have itself in it
		d[t.String()] = d.fields(t)
	}
	return schema{"$ref": "#/$defs/" + t.String()}
}

func (d definitions) fields(t reflect.Type) schema {
	properties, required := schema{}, []string{}
	for _, f := range reflect.VisibleFields(t) {
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		if !f.IsExported() || f.Anonymous || name == "-" {
			continue
		}
		name = cmp.Or(name, f.Name)
		properties[name] = d.of(f.Type)
		if !strings.Contains(options, "omit") {
			required = append(required, name)
		}
	}
	return schema{"type": "object", "properties": properties, "required": required, "additionalProperties": false}
}
