package spec

import (
	_ "embed"
	"maps"
	"reflect"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// Schema is the JSON Schema of the files, as published. A test writes it from what follows, so that editors offer the names that
// there are.
//
//go:embed scenario.schema.json
var Schema []byte

// object is one of JSON.
type object = map[string]any

func schema() object {
	var names []string
	for _, s := range library.All() {
		names = append(names, s.Name)
	}
	span := object{"type": "string", "pattern": `^([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$`}
	return object{
		"$schema": "https://json-schema.org/draft/2020-12/schema", "$id": "https://github.com/zoobreak/zoobreak/scenarios/spec/scenario.schema.json",
		"title":    "A scenario of zoobreak",
		"$defs":    object{"span": described("a duration, such as 2.5s", span), "knobs": ofFields(reflect.TypeFor[scenarios.Knobs]()), "modes": ofFields(reflect.TypeFor[scenarios.Modes]())},
		"type":     "object",
		"required": []string{"scenario", "name", "like"}, "additionalProperties": false,
		"properties": object{
			"$schema":         described("for editors", text()),
			"scenario":        described("the version of the format", object{"const": Version}),
			"name":            described("by which plans and findings know it", object{"type": "string", "pattern": plainName.String()}),
			"summary":         described("what it is about, in a sentence", text()),
			"like":            described("a built-in scenario: its programs, operations and checkers. It also supplies whatever this file leaves out", oneOf(names)),
			"servers":         described("how many there are", number(1, 9)),
			"observers":       described("how many of the servers, the last ones, have no vote", number(0, 8)),
			"spares":          described("how many of those before them are no members, until a reconfig makes them so", number(0, 8)),
			"clients":         described("how many there are", number(0, 64)),
			"duration":        described("how long faults can happen", reference("span")),
			"settle":          described("how long the service then has to make progress, without any", reference("span")),
			"session_timeout": described("of the clients; faults are drawn on both sides of it", reference("span")),
			"policies":        described("by one of which clients behave, where libraries differ", list(oneOf(policyNames()))),
			"faults":          menu(),
			"varies":          described("what each plan draws", list(oneOf(varietyNames()))),
			"fixed":           fixed(),
			"checkers":        described("names of checkers: those of the scenario that it is like, and those for any client", list(text())),
			"min_ops":         described("how many operations must succeed for a run to say anything", object{"type": "integer", "minimum": 0}),
			"expects":         described("a rule that a hunt is to find broken; finding nothing is then the failure", text()),
		},
	}
}

func menu() object {
	return described("what may go wrong", object{"type": "object", "additionalProperties": false, "properties": object{
		"kinds":  described("see zoobreak list faults", list(oneOf(kindNames()))),
		"max":    described("in one plan; 0: nothing goes wrong", number(0, mostFaults)),
		"from":   described("when the first can begin", reference("span")),
		"until":  described("when the last can begin", reference("span")),
		"events": described("what some wait for; see zoobreak list triggers", list(oneOf(eventNames()))),
		"stages": described("parts of a server that can be stalled", list(text())),
		"limits": described("times at which something is decided: some faults last just as long", list(reference("span"))),
		"story":  described("also those that belong together, which the scenario that it is like draws", object{"type": "boolean"}),
	}})
}

func fixed() object {
	return described("what all plans have, whatever is drawn", object{"type": "object", "additionalProperties": false, "properties": object{
		"knobs":  described("settings of the world and the servers; see zoobreak list knobs", reference("knobs")),
		"modes":  described("ways to set the service up that clients notice", reference("modes")),
		"bugs":   described("switched on in the servers; see zoobreak list bugs", list(text())),
		"beyond": described("faults may be more than the service promises to survive; only safety is checked then", object{"type": "boolean"}),
	}})
}

// ofFields is an object with the fields of a struct.
func ofFields(t reflect.Type) object {
	properties := object{}
	for _, f := range reflect.VisibleFields(t) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		switch {
		case f.Type == reflect.TypeFor[clock.Span]():
			properties[name] = reference("span")
		case f.Type.Kind() == reflect.Bool:
			properties[name] = object{"type": "boolean"}
		case f.Type.Kind() == reflect.String:
			properties[name] = text()
		default:
			properties[name] = object{"type": "integer"}
		}
	}
	return object{"type": "object", "additionalProperties": false, "properties": properties}
}

func described(what string, o object) object {
	o = maps.Clone(o)
	o["description"] = what
	return o
}

func text() object                { return object{"type": "string"} }
func oneOf(names []string) object { return object{"enum": names} }
func list(of object) object       { return object{"type": "array", "items": of} }
func reference(to string) object  { return object{"$ref": "#/$defs/" + to} }
func number(from, to int) object  { return object{"type": "integer", "minimum": from, "maximum": to} }
