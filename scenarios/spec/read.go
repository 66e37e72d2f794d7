package spec

import (
	"errors"
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/internal/lib/memlimit"
	"github.com/zoobreak/zoobreak/internal/lib/pasted"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// Open is ReadFile for tests, which have the file beside them. It panics on an error.
func Open(name string) *scenarios.Scenario {
	s, _, err := ReadFile(name)
	if err != nil {
		panic("spec: " + err.Error())
	}
	return s
}

// ReadFile reads a scenario from a file, which is YAML if its name says so and otherwise JSON. Its commands start in its directory.
// It may be a Compose file. Reading gets the container images that the file names, which may pull them.
func ReadFile(name string) (*scenarios.Scenario, *File, error) { return readFile(name, additions{}) }

func readFile(name string, added additions) (*scenarios.Scenario, *File, error) {
	text, err := memlimit.ReadFile(name)
	if err != nil {
		return nil, nil, err
	}
	s, f, err := readText(text, name, added)
	remark := "which neither YAML nor a shell takes for a space"
	if repaired := pasted.Repair(text); err != nil && repaired != nil {
		if isCompose(repaired) { // Docker could not read it either
			return nil, nil, pasted.Blame(text, err)
		}
		s, f, err = readText(repaired, name, added)
		if err != nil {
			text = repaired
		}
		remark = "so all such characters were read as plain blanks"
	}
	if err != nil {
		return nil, nil, pasted.Blame(text, err)
	}
	if line, blank := pasted.OddBlank(text); line > 0 {
		f.warnings = append(f.warnings, &jsonplace.Error{Line: line, Err: fmt.Errorf("it has %s, %s", blank, remark)})
		if s.System != nil {
			s.System.Warnings = f.warnings
		}
	}
	return s, f, nil
}

// readText reads the text of the named file.
func readText(text []byte, name string, added additions) (*scenarios.Scenario, *File, error) {
	dir, err := filepath.Abs(filepath.Dir(name))
	extension := filepath.Ext(name)
	if err == nil && (strings.EqualFold(extension, ".yaml") || strings.EqualFold(extension, ".yml")) {
		if isCompose(text) {
			return readCompose(name, dir, added)
		}
		text, err = fromYAML(text)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", name, err)
	}
	s, f, err := read(text, dir, nameOfFile(name), added)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", name, err)
	}
	return s, f, nil
}

// Read makes the scenario that a JSON text describes. An error names the line and the field.
func Read(text []byte) (*scenarios.Scenario, *File, error) {
	return read(text, ".", defaultName{name: unnamed}, additions{})
}

// read takes the directory of the file.
func read(text []byte, dir string, byDefault defaultName, added additions) (*scenarios.Scenario, *File, error) {
	text = withoutNeedlessQuotes(text)
	only, err := decode(text, dir, added)
	if err != nil {
		return nil, nil, err
	}
	base, path, err := only.base(dir)
	if err != nil {
		return nil, nil, jsonplace.At(text, path, err)
	}
	asked, err := only.resolve(text, base, added.request)
	if err != nil {
		return nil, nil, err
	}
	if len(only.Roles) > 0 {
		only.reshape(asked.Settings)
		base = only.world(dir)
	}
	f := Of(base)
	if f.Name = ""; len(only.Roles) == 0 {
		f.Summary = ""
	} else {
		f.Name = byDefault.name
	}
	if err := newDecoder().Decode(text, f); err != nil { // again, so that what the file leaves out keeps the value of the base
		return nil, nil, err
	}
	f.keepImages(only)
	f.reshape(asked.Settings)
	f.Text = text
	if path, err := f.flaw(base); err != nil {
		return nil, nil, jsonplace.At(text, path, err)
	}
	s := f.scenario(base)
	if f.Name == byDefault.name {
		s.FormerName = byDefault.former
	}
	expected := strings.Fields(strings.ReplaceAll(f.Expects, ",", " "))
	s.Expected = func(found outcome.Finding) bool { return slices.Contains(expected, found.Rule) }
	if len(f.Roles) > 0 { // only a file that states it is limited by it
		s.Until = only.Faults.Until
	}
	if err := drawable(s); err != nil {
		return nil, nil, jsonplace.At(text, "", err)
	}
	f.limitSessions(s)
	for _, w := range slices.Concat(f.composeWarnings(), f.literalVariables(), f.readyWarnings(), f.unawaitedClients(), f.misplacedFiles(dir), f.idleFaults(s), f.unknownRules(), f.uselessTests(dir)) {
		f.warnings = append(f.warnings, jsonplace.At(text, w.path, w.err))
	}
	if len(f.Roles) > 0 {
		s.System.Warnings, s.System.Written = f.warnings, writtenValues(text)
	}
	if err := scenarios.Apply(s, asked); err != nil {
		return nil, nil, err
	}
	if err := f.addChecker(s, dir); err != nil {
		return nil, nil, jsonplace.At(text, "checker", err)
	}
	return s, f, nil
}

// decode returns only what the file says, with its images and the reader's clients.
func decode(text []byte, dir string, added additions) (*File, error) {
	f := new(File)
	if err := newDecoder().Decode(text, f); err != nil {
		if placed := new(jsonplace.Error); errors.As(err, &placed) && placed.Path == "expects" {
			err = fmt.Errorf("%w; write several rules with commas and without brackets, as in \"LOG-lost, LOG-offsets\"", err)
		}
		return nil, suggestSetting(err)
	}
	for i, mode := range f.With {
		f.With[i] = settings.Keyword(mode)
	}
	if path, err := f.loadImages(dir); err != nil {
		return nil, jsonplace.At(text, path, err)
	}
	wanted, _ := added.request.With(settings.Everything).Resolve(settings.Settings{With: f.With}) // resolve reports the error
	f.killsClients = wanted.Has(settings.Kills)
	return f, f.addGoClients(added.goClients)
}

// Warnings returns what is valid in the file that was read, but probably not meant. Each names its line and field.
func (f *File) Warnings() []error { return f.warnings }

// base returns the scenario that supplies what the file leaves out, or the path of what is wrong.
func (f *File) base(dir string) (s *scenarios.Scenario, path string, err error) {
	if f.Version != Version && (f.Version != 0 || len(f.Roles) == 0) {
		return nil, "scenario", fmt.Errorf("it is %d, and this zoobreak reads %d", f.Version, Version)
	}
	if path, err = f.systemFlaw(); err == nil {
		path, err = f.roleFlaw(dir)
	}
	if err == nil {
		path, err = f.workloadFlaw(dir)
	}
	if err == nil && f.Workload != nil {
		f.Roles = append(f.Roles, f.Workload.role())
	}
	if err == nil {
		path, err = f.startupFlaw(dir)
	}
	if err == nil {
		path, err = "check", f.checkFlaw(dir)
	}
	if err == nil {
		path, err = f.actionsFlaw(dir)
	}
	switch {
	case err != nil:
		return nil, path, err
	case len(f.Roles) > 0:
		return f.world(dir), "", nil
	case !builtInNames()[f.Like]:
		return nil, "like", fmt.Errorf("no built-in scenario is called %q; zoobreak list scenarios names them, and list recipes more", f.Like)
	}
	return builtIn(f.Like), "", nil
}

// builtInNames spares each reading of a file the construction of the whole library.
var builtInNames = sync.OnceValue(func() map[string]bool {
	names := map[string]bool{}
	for _, s := range library.All() {
		names[s.Name] = true
	}
	return names
})

// builtIn returns the built-in scenario with a name, or nil.
func builtIn(name string) *scenarios.Scenario {
	for _, s := range library.All() {
		if s.Name == name {
			return s
		}
	}
	return nil
}

// tries is how many plans of a new scenario are looked at.
const tries = 20

// drawable says what is wrong with plans that it draws, if anything is.
func drawable(s *scenarios.Scenario) error {
	for seed := range uint64(tries) {
		if err := s.Admit(s.Draw(seed + 1)); err != nil {
			return fmt.Errorf("it draws an invalid plan: for seed %d, %w", seed+1, err)
		}
	}
	return nil
}

// flaw says what makes no sense, and at which path.
func (f *File) flaw(base *scenarios.Scenario) (path string, err error) {
	switch {
	case !plainName.MatchString(f.Name):
		return "name", fmt.Errorf("%q is not a valid name: use lower-case letters, digits and dashes", f.Name)
	case f.Name != f.Like && builtInNames()[f.Name]:
		return "name", fmt.Errorf("%q is the name of a built-in scenario", f.Name)
	case f.Servers < 1 || f.Servers > deploy.ServerLimit(f.hasServers()):
		return "servers", fmt.Errorf("%d is not 1 to %d", f.Servers, deploy.ServerLimit(f.hasServers()))
	case f.Clients < 0 || f.Clients > 64:
		return "clients", fmt.Errorf("%d is not 0 to 64", f.Clients)
	case f.Duration == 0 || f.Session == 0:
		return map[bool]string{true: "duration", false: "session_timeout"}[f.Duration == 0], errors.New("it must be more than 0")
	case span(f.Duration) > time.Duration(scenarios.MaxDuration):
		return "duration", fmt.Errorf("it is %v; it must be at most %v", f.Duration, scenarios.MaxDuration)
	case span(f.Settle) < minSettle || span(f.Settle) > maxSettle:
		return "settle", fmt.Errorf("it is %v; it must be %v to %v", f.Settle, minSettle, maxSettle)
	case f.Faults.Max < 0 || f.Faults.Max > mostFaults:
		return "faults.max", fmt.Errorf("%d is not 0 to %d", f.Faults.Max, mostFaults)
	case f.Faults.From >= f.Faults.Until && f.Faults.Max > 0:
		return "faults.until", fmt.Errorf("%v is not after %v, where faults begin", f.Faults.Until, f.Faults.From)
	case f.Faults.Until >= f.Duration && f.Faults.Max > 0:
		return "faults.until", fmt.Errorf("%v is after the end of the scenario's duration, %v", f.Faults.Until, f.Duration)
	case f.Faults.LongestOutage != 0 && span(f.Faults.LongestOutage) < time.Millisecond:
		return "faults.longest_outage", fmt.Errorf("it is %v; it must be at least 1ms", f.Faults.LongestOutage)
	case f.Faults.Story && base.Story == nil:
		return "faults.story", fmt.Errorf("%s draws none", base.Name)
	case len(f.Policies) > 0 && base.Program == nil:
		return "policies", fmt.Errorf("the clients of %s run no program, so they have no policy", base.Name)
	}
	return f.unknown(base)
}

// mostFaults is more than anybody can follow.
const mostFaults = 100

// unknown finds names that nobody has.
func (f *File) unknown(base *scenarios.Scenario) (path string, err error) {
	if i := slices.Index(f.Faults.Kinds, fault.SlowThread); i >= 0 {
		return fmt.Sprintf("faults.kinds[%d]", i), fmt.Errorf("%q cannot be listed here; write with: [threads]", fault.SlowThread)
	}
	for _, l := range []struct {
		path         string
		names, known []string
	}{
		{"policies", f.Policies, policyNames()},
		{"faults.kinds", texts(f.Faults.Kinds), kindNames()},
		{"faults.events", f.Faults.Events, eventNames()},
		{"varies", f.Varies, varietyNames()},
		{"checkers", f.Judges, judgeNames(base)},
	} {
		for i, name := range l.names {
			if !slices.Contains(l.known, name) {
				return fmt.Sprintf("%s[%d]", l.path, i), fmt.Errorf("%q is not among %s", name, strings.Join(l.known, ", "))
			}
		}
	}
	if err := base.AdmitBugs(f.Fixed.Bugs); err != nil {
		return "fixed.bugs", err
	}
	return "", nil
}

func texts(kinds []fault.Kind) (all []string) {
	for _, k := range kinds {
		all = append(all, string(k))
	}
	return all
}

func kindNames() (names []string) {
	for _, k := range fault.General() {
		names = append(names, string(k.Kind))
	}
	return names
}

func eventNames() (names []string) {
	for _, e := range fault.Events() {
		names = append(names, e.Name)
	}
	return names
}

func varietyNames() (names []string) {
	for _, v := range varieties {
		names = append(names, v.name)
	}
	return names
}

// judges are the checkers of a scenario, and those that judge any client of the service.
func judges(base *scenarios.Scenario) []checkers.Checker {
	all := slices.Clone(base.Checkers)
	for _, c := range checkers.All() {
		if base.Service == nil && !slices.ContainsFunc(all, func(x checkers.Checker) bool { return x.Name() == c.Name() }) {
			all = append(all, c)
		}
	}
	return all
}

func judgeNames(base *scenarios.Scenario) (names []string) {
	for _, c := range judges(base) {
		names = append(names, c.Name())
	}
	return names
}

// scenario makes it of the one that it is like.
func (f *File) scenario(base *scenarios.Scenario) *scenarios.Scenario {
	s := *base
	if f.Clients != s.Clients || len(s.Workloads) == 0 { // a scenario with workloads keeps sparing its third party
		s.Faults.Clients = f.Clients
	}
	s.Name, s.Summary, s.Servers, s.Observers, s.Spares, s.Clients = f.Name, f.Summary, f.Servers, f.Observers, f.Spares, f.Clients
	s.Duration, s.Settle, s.Session, s.MinOps = span(f.Duration), span(f.Settle), span(f.Session), f.MinOps
	m := &s.Faults
	m.Servers, m.Session, m.Kinds, m.Max = f.Servers, s.Session, f.Faults.Kinds, f.Faults.Max
	m.From, m.Until, m.Events, m.Stages, m.Limits = span(f.Faults.From), span(f.Faults.Until), f.Faults.Events, f.Faults.Stages, nil
	for _, l := range f.Faults.Limits {
		m.Limits = append(m.Limits, span(l))
	}
	if !f.Faults.Story {
		s.Story = nil
	}
	if len(f.Roles) > 0 && f.Faults.Max == 0 {
		s.Production = false
	}
	if len(f.Policies) > 0 {
		s.Policies = policies(f.Policies)
	}
	for _, v := range varieties {
		*v.of(&s) = slices.Contains(f.Varies, v.name)
	}
	s.Checkers = nil
	for _, c := range judges(base) {
		if slices.Contains(f.Judges, c.Name()) {
			s.Checkers = append(s.Checkers, c)
		}
	}
	allowForSettle(&s, recoveryTime(base))
	s.Ops, s.Fix = stretched(base, s.Duration), f.Fixed.fix(f.upgradingSessions(base.Fix))
	f.drive(&s)
	return &s
}

// stretched spreads the operations of a scenario over another time.
func stretched(base *scenarios.Scenario, over time.Duration) func(rng.Key, int) []workloads.Op {
	if base.Ops == nil || over == base.Duration {
		return base.Ops
	}
	return func(key rng.Key, client int) []workloads.Op {
		all := base.Ops(key, client)
		for i := range all {
			all[i].At = clock.Span(float64(all[i].At) * float64(over) / float64(base.Duration))
		}
		return all
	}
}

// fix puts into every plan what all of them have, behind what the other scenario puts there.
func (x Fixed) fix(before func(*scenarios.Plan)) func(*scenarios.Plan) {
	if reflect.ValueOf(x).IsZero() {
		return before
	}
	return func(p *scenarios.Plan) {
		if before != nil {
			before(p)
		}
		overlay(&p.Knobs, x.Knobs)
		overlay(&p.Modes, x.Modes)
		p.Bugs, p.Beyond = append(p.Bugs, x.Bugs...), p.Beyond || x.Beyond
	}
}

// overlay sets what is not zero.
func overlay[T any](on *T, x T) {
	to, from := reflect.ValueOf(on).Elem(), reflect.ValueOf(x)
	for i := range from.NumField() {
		if !from.Field(i).IsZero() {
			to.Field(i).Set(from.Field(i))
		}
	}
}
