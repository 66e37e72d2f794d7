package settings

import (
	"errors"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func entry(source Source, text string) Entry {
	name, value, _ := strings.Cut(text, "=")
	return Entry{Name: name, Value: value, Source: source, Spelling: name}
}

func resolve(t *testing.T, has Needs, entries ...Entry) Resolved {
	t.Helper()
	x, err := Request{Entries: entries, Has: has}.Resolve(Settings{})
	require.NoError(t, err)
	return x
}

func TestEachFieldHasOneRow(t *testing.T) {
	require.Len(t, Rows, reflect.TypeFor[Settings]().NumField()-1, "strict has two fields")
	require.Len(t, Everything.Texts(), len(strconv.FormatUint(uint64(Everything), 2)))
	var s Settings
	for _, r := range Rows {
		require.NotZero(t, r.Affects&^Shape, r.Name)
		require.NotNil(t, r.parsed(""), "the default of %s", r.Name)
		require.True(t, r.covers("", ""), r.Name)
		require.Empty(t, r.Text(s), r.Name)
		require.NoError(t, r.field(new(Settings)).set(r.Sample()), "give the row %s a sample", r.Name)
	}
}

func TestPrecedence(t *testing.T) {
	for _, c := range []struct {
		entries []Entry
		want    map[string]string
	}{
		{[]Entry{entry(Variable, "settle=3s"), entry(Test, "settle=2s"), entry(File, "settle=1s")}, map[string]string{"settle": "3s"}},
		{[]Entry{entry(Flag, "workers=2"), entry(Variable, "workers=9")}, map[string]string{"workers": "2"}},
		{[]Entry{entry(Option, "workers="), entry(Test, "workers=2")}, map[string]string{"workers": "2"}},
		{[]Entry{entry(Test, "strict"), entry(Variable, "strict=0")}, map[string]string{}},
		{[]Entry{entry(Test, "with=thorough"), entry(Variable, "thorough=0")}, map[string]string{"with": "thorough"}},
		{[]Entry{entry(File, "with=pauses"), entry(Variable, "with=kills, pauses")}, map[string]string{"with": "kills,pauses"}},
		{[]Entry{entry(Test, "seeds=3"), entry(Variable, "for=1s")}, map[string]string{"for": "1s"}},
		{[]Entry{entry(Flag, "seeds=3"), entry(Variable, "for=1s")}, map[string]string{"seeds": "1..3"}},
	} {
		assert.Equal(t, c.want, resolve(t, Everything, c.entries...).Texts(), c.entries)
	}
}

func TestOnlyASettingForThisTestIsRefused(t *testing.T) {
	const has = Everything &^ OwnServers
	_, err := Request{}.With(has, entry(Test, "with=kills,disk-errors")).Resolve(Settings{})
	require.ErrorContains(t, err, "with=disk-errors goes with a role")

	x := resolve(t, has, entry(Variable, "with=kills,disk-errors"))
	require.Equal(t, []string{"--with", "kills"}, x.Flags())
	require.Contains(t, x.Warnings[0].Message, "with=disk-errors is ignored")
	require.Empty(t, resolve(t, 0, entry(Flag, "apache=false")).Warnings)
}

func TestAVariableThatContradictsOneTestIsLeftOut(t *testing.T) {
	var x Resolved
	build := func(r Request) (err error) {
		if x, err = r.Resolve(Settings{}); x.Duration != 0 {
			return errors.New("too short")
		}
		return err
	}
	strict := Request{}.With(Everything, entry(Variable, "strict=1"))
	require.NoError(t, strict.With(0, entry(Variable, "duration=1s")).Fit(build))
	require.True(t, x.Strict)
	require.Contains(t, x.Warnings[0].Message, "too short")
	require.EqualError(t, strict.With(0, entry(Flag, "duration=1s")).Fit(build), "too short")
	require.ErrorContains(t, strict.With(0, entry(Option, "duration=1")).Fit(build), "with a unit")
}

func TestAPassCountsOnlyUnderSettingsThatAskAsMuch(t *testing.T) {
	for _, c := range []struct {
		then, now Settings
		want      string
	}{
		{Settings{Strict: true}, Settings{}, "strict was true, and is not set now"},
		{Settings{}, Settings{Strict: true, Workers: 2, With: []string{Kills}}, ""},
		{Settings{With: []string{Kills, DiskDamage}}, Settings{}, "with was disk-damage, and is not set now"},
		{Settings{}, Settings{With: []string{DiskDamage}}, ""},
		{Settings{Duration: 10 * time.Second}, Settings{}, ""},
		{Settings{}, Settings{Duration: time.Second}, "duration was not set, and is 1s now"},
		{Settings{}, Settings{TimeLimit: time.Hour}, "time-limit was not set, and is 1h0m0s now"},
	} {
		assert.Equal(t, c.want, Difference(c.then.Stored(), c.now.Stored()))
	}
	assert.Empty(t, Difference(nil, Settings{Settle: time.Hour}.Stored()), "a plan of an earlier release")
	assert.NotEmpty(t, Difference(map[string]string{"strict": "?"}, nil))
}

func TestValuesOfStrict(t *testing.T) {
	for text, want := range map[string]struct {
		on           bool
		stored, flag string
	}{
		"": {true, "true", "--strict"}, "1": {true, "true", "--strict"}, "True": {true, "true", "--strict"},
		"2": {true, "2", "--strict=2"}, "0": {},
	} {
		x := resolve(t, Everything, Entry{Name: "strict", Value: text, Source: Flag})
		assert.Equal(t, want.on, x.Strict, text)
		assert.Equal(t, want.stored, x.Stored()["strict"], text)
		assert.Equal(t, want.flag, strings.Join(x.Flags(), " "), text)
	}
	_, err := Request{Entries: []Entry{{Name: "strict", Value: "3", Source: Flag, Spelling: "--strict"}}}.Resolve(Settings{})
	assert.EqualError(t, err, `--strict is "3"; it must be 0, 1 or 2, or true or false`)

	first, second := Settings{Strict: true}.Stored(), Settings{Strict: true, StrictWaits: true}.Stored()
	assert.Empty(t, Difference(first, second))
	assert.Empty(t, Difference(second, first))
}

func TestNoVariableMakesTheCommandMissAnExpectedFinding(t *testing.T) {
	variable := func(name, value string) Entry {
		return Entry{Name: name, Value: value, Source: Variable, Spelling: VariableOf(name)}
	}
	calm, own := variable("no-faults", "1"), Entry{Name: "seeds", Value: "50", Source: Test, Spelling: "seeds"}
	for name, c := range map[string]struct {
		request  Request
		noFaults bool
		seeds    string
		warnings int
	}{
		"a file expects": {request: Request{Expects: true, Entries: []Entry{calm, variable("seeds", "5")}}, warnings: 2},
		"a marker expects": {
			request: Request{Entries: []Entry{{Name: "expect", Value: "x", Source: Test, Spelling: "expect"}, own, variable("seeds", "30")}}, seeds: "1..50", warnings: 1,
		},
		"more seeds":     {request: Request{Expects: true, Entries: []Entry{own, variable("seeds", "60")}}, seeds: "1..60"},
		"other seeds":    {request: Request{Expects: true, Entries: []Entry{own, variable("seeds", "7..8")}}, seeds: "7..8"},
		"a flag":         {request: Request{Expects: true, Entries: []Entry{calm, {Name: "no-faults", Value: "true", Source: Flag, Spelling: "--no-faults"}}}, noFaults: true},
		"in Go":          {request: Request{From: GoTest, Expects: true, Entries: []Entry{calm}}, noFaults: true},
		"no expectation": {request: Request{Entries: []Entry{calm, variable("seeds", "5")}}, noFaults: true, seeds: "1..5"},
	} {
		x, err := c.request.With(Everything).Resolve(Settings{})
		require.NoError(t, err)
		assert.Equal(t, c.noFaults, x.NoFaults, name)
		assert.Equal(t, c.seeds, x.Seeds, name)
		assert.Len(t, x.Warnings, c.warnings, name)
	}
}
