package spec

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// additions are what a reader adds to a file.
type additions struct {
	goClients []scenarios.Role
	request   settings.Request
}

// ReadFileWith is ReadFile with the settings of a command.
func ReadFileWith(name string, r settings.Request) (*scenarios.Scenario, *File, error) {
	return readFile(name, additions{request: r})
}

// ReadWith is Read with the settings of a command.
func ReadWith(text []byte, r settings.Request) (*scenarios.Scenario, *File, error) {
	return read(text, ".", defaultName{name: unnamed}, additions{request: r})
}

// JSON returns the whole file, with the settings that are no fields of it.
func (f *File) JSON() ([]byte, error) {
	var keys map[string]json.RawMessage
	text, err := json.Marshal(f)
	if err := cmp.Or(err, jsonplace.Decode(f.Text, &keys)); err != nil {
		return nil, err
	}
	for _, r := range untypedRows() {
		if value := keys[r.Key()]; value != nil {
			text = fmt.Appendf(text[:len(text)-1], ",%q:%s}", r.Key(), value)
		}
	}
	return json.MarshalIndent(json.RawMessage(text), "", "  ")
}

// untypedRows returns the settings for whose keys File has no field.
func untypedRows() []settings.Row {
	return slices.DeleteFunc(slices.Clone(settings.Rows), func(r settings.Row) bool { return isField(r.Key()) })
}

var fileFields = reflect.VisibleFields(reflect.TypeFor[File]())

func isField(key string) bool {
	return slices.ContainsFunc(fileFields, func(f reflect.StructField) bool {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		return name == key
	})
}

func newDecoder() *jsonplace.Decoder {
	d := &jsonplace.Decoder{Unknown: unknownKey}
	for _, r := range untypedRows() {
		d.Extra = append(d.Extra, r.Key())
	}
	return d
}

// suggestSetting adds the nearest setting to the error about a key that only resembles one.
func suggestSetting(err error) error {
	placed := new(jsonplace.Error)
	if !errors.As(err, &placed) || isField(placed.Path) {
		return err
	}
	if row, isNear := settings.Find(settings.Nearest(strings.ReplaceAll(placed.Path, "_", "-"))); isNear && row.Key() != placed.Path {
		return fmt.Errorf("%w; the nearest setting is %s", err, row.Key())
	}
	return err
}

const acceptSetting = "accept"

// settingValue is a literal, or an acceptance with its reason, whose keys are those of accepted.json.
type settingValue struct {
	Value  literal `json:"rule"`
	Reason string  `json:"reason"`
}

func (v *settingValue) UnmarshalJSON(b []byte) error {
	if b[0] != '{' {
		return v.Value.UnmarshalJSON(b)
	}
	type fields settingValue
	if jsonplace.Decode(b, (*fields)(v)) != nil || v.Value == "" || v.Reason == "" {
		return errors.New(`it must be a text or a number; accept also takes {rule: PATTERN, reason: TEXT}, and a pattern with ": " needs quotes`)
	}
	return nil
}

// entriesIn returns the values of those settings in a file that the decoder has accepted.
func entriesIn(file []byte) (all []settings.Entry, err error) {
	var keys map[string]json.RawMessage
	if err := jsonplace.Decode(file, &keys); err != nil {
		return nil, err
	}
	for _, r := range untypedRows() {
		raw := keys[r.Key()]
		if raw == nil || string(raw) == "null" {
			continue
		}
		values := make([]settingValue, 1)
		if r.IsList() && raw[0] == '[' {
			err = json.Unmarshal(raw, &values)
		} else {
			err = json.Unmarshal(raw, &values[0])
		}
		if err != nil {
			return nil, jsonplace.At(file, r.Key(), err)
		}
		for _, v := range values {
			if v.Reason != "" && r.Name != acceptSetting {
				return nil, jsonplace.At(file, r.Key(), errors.New("it must be a text or a number"))
			}
			all = append(all, settings.Entry{Name: r.Name, Value: string(v.Value), Source: settings.File, Spelling: r.Key(), Reason: v.Reason})
		}
	}
	return all, nil
}

// typedSettings returns those that are fields of the file, without the modes that cannot reach the clients of its scenario.
func (f *File) typedSettings(s *scenarios.Scenario) settings.Settings {
	x := s.Settings.Settings
	x.Duration, x.Settle, x.Session = span(f.Duration), span(f.Settle), span(f.Session)
	x.Ensemble, x.LongestOutage = cmp.Or(f.Servers, int(f.ZooKeeper)), span(f.Faults.LongestOutage)
	if len(f.Roles) > 0 {
		x.Date, x.AllChecks = f.Date.Time, f.Checks == allChecks
	}
	for _, name := range f.With {
		x.AddIf(settings.ModeOf(name).Needs&settings.ControlledClients == 0 || s.Clients > 0, name)
	}
	return x
}

// resolve merges the settings of a file with those of its reader. Base is the scenario of the file alone.
func (f *File) resolve(text []byte, base *scenarios.Scenario, r settings.Request) (x settings.Resolved, err error) {
	entries, err := entriesIn(text)
	if err != nil {
		return x, err
	}
	facts := scenarios.Facts(base) | settings.OwnTest | settings.Buildable | settings.Programs.If(len(f.Roles) > 0)
	facts |= settings.ControlledClients.If(f.hasGoClients()) // their test leaves out what its runtime lacks
	r.Expects = f.Expects != ""
	x, err = r.With(facts, entries...).Resolve(f.typedSettings(base))
	if wrong := new(settings.Error); errors.As(err, &wrong) && wrong.Source == settings.File {
		return x, &jsonplace.Error{Line: jsonplace.At(text, wrong.Spelling, err).Line, Err: err}
	}
	switch e := x.Origin("ensemble"); {
	case err != nil || !f.hasServers() || x.Ensemble == f.ensembleSize():
	case e.Source.IsShared(): // the test could no longer run its saved plans
		err = errors.New("plans number ZooKeeper's servers before the file's own, so set their count in the test")
	case !slices.Contains([]int{0, 1, 3, 5}, x.Ensemble):
		err = fmt.Errorf("%s is %d; beside other servers it must be 1, 3 or 5", e.Spelling, x.Ensemble)
	}
	return x, err
}

// reshape writes the settings from which a scenario is built into the file's fields.
func (f *File) reshape(x settings.Settings) {
	f.Duration = cmp.Or(clock.Span(x.Duration), f.Duration)
	f.Settle = cmp.Or(clock.Span(x.Settle), f.Settle)
	f.Session = cmp.Or(clock.Span(x.Session), f.Session)
	if f.hasServers() {
		f.ZooKeeper = ensemble(x.Ensemble)
	} else {
		f.Servers = cmp.Or(x.Ensemble, f.Servers)
	}
	for _, mode := range x.With {
		if !slices.Contains(f.With, mode) {
			f.With = append(f.With, mode)
		}
	}
}

// withSettings adds the untyped settings to the properties of the schema.
func withSettings(properties object) object {
	for _, r := range untypedRows() {
		value := literalSchema()
		switch {
		case r.NotInFiles != "":
			continue
		case r.Levels() != nil:
			value = object{"anyOf": []object{{"type": "boolean"}, {"enum": r.Levels()}}}
		case r.IsSwitch():
			value = object{"type": "boolean"}
		case r.Name == acceptSetting:
			reasoned := object{
				"type": "object", "additionalProperties": false, "required": []string{"rule", "reason"},
				"properties": object{"rule": text(), "reason": text()},
			}
			value = object{"anyOf": []object{text(), reasoned, list(object{"anyOf": []object{text(), reasoned}})}}
		case r.IsList():
			value = object{"anyOf": []object{text(), list(text())}}
		case r.Form() == "time":
			value = reference("span")
		case r.Form() == "number":
			value = object{"type": "integer"}
		}
		properties[r.Key()] = described(r.Usage(), value)
	}
	return properties
}
