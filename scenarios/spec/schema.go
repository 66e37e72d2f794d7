package spec

import (
	_ "embed"
	"maps"
	"reflect"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/scenarios/settings"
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
		"title": "A scenario of zoobreak",
		"$defs": object{"span": described("a duration, such as 2.5s", span), "knobs": ofFields(reflect.TypeFor[scenarios.Knobs]()), "modes": ofFields(reflect.TypeFor[scenarios.Modes]())},
		"type":  "object",
		"anyOf": []object{{"required": []string{"scenario", "name", "like"}}, {"required": []string{"roles"}}, {"required": []string{"compose"}}},

		"additionalProperties": false,
		"patternProperties":    extensions(),
		"properties": withSettings(object{
			"$schema":         described("for editors", text()),
			"scenario":        described("the version of the format", object{"const": Version}),
			"name":            described("the name by which plans and findings refer to it", object{"type": "string", "pattern": plainName.String()}),
			"summary":         described("a one-sentence description", text()),
			"like":            described("a built-in scenario: its programs, operations and checkers. It also supplies whatever this file leaves out", oneOf(names)),
			"roles":           described("programs that run as real processes, in place of like", list(roleSchema())),
			"compose":         described("a Compose file, whose services become roles", composeSchema()),
			"image":           described("where setup, ready, probe, check, actions and the workload run: an image, or a role or a service that has one", text()),
			"probe":           described("a command that succeeds if the servers work; it is repeated after the faults", command()),
			"setup":           described("a command that is repeated, once the servers are up, until it succeeds", command()),
			"ready":           described("shows when clients and faults may begin: a command, ROLE:PORT, an HTTP URL or setup_complete; the default is the probe", readiness()),
			"date":            described("what the wall clocks show when a run begins; the default is 2026-01-01", text()),
			"ready_timeout":   described("how long the start may take; the default is 3m", reference("span")),
			"zookeeper":       described("how many servers of ZooKeeper run beside those of the roles; true is 3", object{"enum": []any{true, false, 1, 3, 5}}),
			"workload":        described("clients of the servers, with their checks and a final read", workloadSchema()),
			"checker":         described("a command that runs outside the simulation, and has properties of the tree", command()),
			"check":           described("a command that runs once after recovery, and fails the run unless it succeeds", command()),
			"checks":          described("all makes findings of the rules that not every system promises", oneOf([]string{"all", "default"})),
			"actions":         described("what operators do while faults happen: commands, or signals to a server", list(actionSchema())),
			"with":            described("faults that are not drawn by default", list(oneOf(settings.ModeNames()))),
			"writes":          described("nodes whose data a background writer keeps changing", list(text())),
			"writes_children": described("nodes whose children a background writer keeps changing", list(text())),
			"servers":         described("how many there are", number(1, 9)),
			"observers":       described("how many of the servers are observers; they have the highest ids", number(0, 8)),
			"spares":          described("how many servers are not members until a reconfig adds them", number(0, 8)),
			"clients":         described("how many there are", number(0, 64)),
			"duration":        described("how long faults can happen", reference("span")),
			"settle":          described("the fault-free time after that, in which the service must make progress", reference("span")),
			"session_timeout": described("the clients' session timeout; faults are drawn both shorter and longer", reference("span")),
			"policies":        described("retry policies of client libraries; each plan draws one", list(oneOf(policyNames()))),
			"faults":          menu(),
			"varies":          described("what each plan draws", list(oneOf(varietyNames()))),
			"fixed":           fixed(),
			"checkers":        described("names of checkers: those of the base scenario, or any that apply to all clients", list(text())),
			"min_ops":         described("how many operations must succeed for a run not to be vacuous", object{"type": "integer", "minimum": 0}),
			"expects":         described("a rule that a hunt must find violated, or several with commas; the hunt fails if it does not", text()),
		}),
	}
}

func extensions() object {
	return object{"^" + extensionPrefix: described("ignored; a place for YAML anchors", object{})}
}

func command() object { return object{"anyOf": []object{text(), list(literalSchema())}} }

func readiness() object {
	return object{"anyOf": []object{number(1, 65535), text(), list(literalSchema())}}
}

func roleNames() object { return object{"anyOf": []object{text(), list(text())}} }

func literalSchema() object { return object{"type": []string{"string", "number", "boolean"}} }

func roleSchema() object {
	pattern := object{"type": "object", "additionalProperties": false, "required": []string{"match", "declare"}, "properties": object{
		"match":   described("a regular expression for a line of output", text()),
		"declare": described("the declaration that such a line stands for; $1 is its first group", text()),
	}}
	return object{"type": "object", "additionalProperties": false, "patternProperties": extensions(), "required": []string{"name"}, "properties": object{
		"name":       described("also a host name: store2 is the second process of the role store", text()),
		"server":     described("its processes are the servers, in place of ZooKeeper", object{"type": "boolean"}),
		"count":      described("how many processes there are; the default is 1", number(1, 64)),
		"command":    described("a command line, or the list of its arguments", command()),
		"image":      described("the container image in which it runs: a name, an OCI layout, or an archive from docker save", text()),
		"previous":   described("the version in production today, from which some runs upgrade: a command, or what differs from the role", previousSchema()),
		"entrypoint": described("replaces that of the image; command follows it", command()),
		"env":        described("variables, as a map or as a list of NAME=VALUE; one without a value passes on that of this machine", object{"type": []string{"object", "array"}}),
		"dir":        described("the working directory; the default is that of this file", text()),
		"disk":       described("a simulated disk for what it writes outside /tmp and /run; true is ext4", object{"anyOf": []object{{"type": "boolean"}, oneOf([]string{"ext4", "strict"})}}),
		"files":      described("the content of the files that exist at first, by absolute path or below /simdisk", object{"type": "object", "additionalProperties": literalSchema()}),
		"init":       described("a command that runs once on each host, before the first start; what it writes is durable", command()),
		"ready":      described("shows from another host that a process is ready: a port, an HTTP URL, or a command that checks ${ZOOBREAK_HOST}", readiness()),
		"once":       described("it runs once during the start, as a migration does, and is ready when it has exited with 0", object{"type": "boolean"}),
		"depends_on": described("roles that are ready before this one starts; zookeeper adds an ensemble", roleNames()),
		"volumes":    described("empty directories that it shares with other processes: PATH, or NAME:PATH; with an image also bind mounts: ./SOURCE:PATH", list(text())),
		"user":       described("root, for a program that must start as root, or any user of its image; it gets no real privilege", literalSchema()),
		"sequential": described("each process starts when the one before it is ready", object{"type": "boolean"}),
		"patterns":   described("lines of output that are declarations", list(pattern)),
		"finish":     described("it must exit with 0 by itself, and gets no SIGTERM; the default is true for test runners", object{"type": "boolean"}),
	}}
}

func menu() object {
	return described("the faults that plans may have", object{"type": "object", "additionalProperties": false, "properties": object{
		"kinds":          described("see zoobreak list faults", list(oneOf(kindNames()))),
		"roles":          described("the only roles that faults select", roleNames()),
		"spare":          described("roles that no fault selects", roleNames()),
		"max":            described("the most faults in one plan; 0 means none", number(0, mostFaults)),
		"from":           described("earliest start of a fault", reference("span")),
		"until":          described("latest start of a fault", reference("span")),
		"longest_outage": described("the longest that a fault lasts", reference("span")),
		"events":         described("events that faults may wait for; see zoobreak list triggers", list(oneOf(eventNames()))),
		"stages":         described("parts of a server that can be stalled", list(text())),
		"limits":         described("timeouts of the system; some faults last about as long", list(reference("span"))),
		"story":          described("also draw the correlated faults of the base scenario", object{"type": "boolean"}),
	}})
}

func fixed() object {
	return described("settings that every plan has", object{"type": "object", "additionalProperties": false, "properties": object{
		"knobs":  described("settings of the world and the servers; see zoobreak list knobs", reference("knobs")),
		"modes":  described("server modes that clients can observe", reference("modes")),
		"bugs":   described("bugs to enable in the servers; see zoobreak list bugs", list(text())),
		"beyond": described("faults may be outside the fault model; only safety is checked then", object{"type": "boolean"}),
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
