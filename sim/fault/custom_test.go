package fault

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
)

func flap() Custom {
	return Custom{
		Info: Info{Kind: "test.flap", Summary: "comes and goes", Can: AServer | ALink, Takes: Time | Delay}, Like: []Kind{SlowLink},
		Draw: func(key Key, c *Clause) { c.Extra = clock.Span(key.Between(1, 3)) * clock.Span(time.Second) },
	}
}

func init() { Register(flap()) }

// A kind that could be mistaken for another, or of which nothing is known, is refused before any run.
func TestRegisterRefuses(t *testing.T) {
	for want, change := range map[string]func(*Custom){
		"the name is taken":                                     func(*Custom) {},
		"its name must be one word with a dot in it":            func(c *Custom) { c.Kind = "flap" },
		"it has no summary":                                     func(c *Custom) { c.Kind, c.Summary = "test.x", "" },
		"it has no targets":                                     func(c *Custom) { c.Kind, c.Can = "test.x", 0 },
		"it names no built-in fault that it is like":            func(c *Custom) { c.Kind, c.Like = "test.x", nil },
		`it is like "test.flap", which is not built in`:         func(c *Custom) { c.Kind, c.Like = "test.x", []Kind{"test.flap"} },
		"it has more targets than kill":                         func(c *Custom) { c.Kind, c.Like = "test.x", []Kind{Kill} },
		"needs fault.Own, because kill cannot happen to guests": func(c *Custom) { c.Kind, c.Can, c.Like = "test.x", AClient, []Kind{Kill} },
	} {
		c := flap()
		change(&c)
		require.PanicsWithValue(t, "fault: the kind "+string(c.Kind)+" cannot be registered: "+c.flaw(), func() { Register(c) })
		require.Contains(t, c.flaw(), want)
	}
}

// A custom kind is drawn from menus that have it, and from no others: those that there are stay what they were.
func TestACustomKindIsDrawn(t *testing.T) {
	for _, i := range Kinds() {
		require.NotEqual(t, Kind("test.flap"), i.Kind)
	}
	m, drawn := menu(), map[clock.Span]int{}
	m.Kinds = append(m.Kinds, "test.flap")
	each(m, func(seed uint64, plan []Clause) {
		for _, c := range plan {
			require.NoError(t, c.Validate())
			if c.Kind == "test.flap" {
				drawn[c.Extra]++
				again, err := Parse(c.String())
				require.NoError(t, err)
				require.Equal(t, c, again)
			}
		}
	})
	require.Len(t, drawn, 3, "as it says itself")
	m.Kinds = []Kind{"test.unknown"}
	require.PanicsWithValue(t, `fault: the fault set has "test.unknown", and there is no such kind: a custom one must be registered`, func() { each(m, func(uint64, []Clause) {}) })
}

// Who does not know a kind can read, show and shrink a plan that has it, but only as far as nobody need know it.
func TestAForeignKindCanBeShrunk(t *testing.T) {
	var c Clause
	require.NoError(t, json.Unmarshal([]byte(`{"kind": "their.flap", "who": "servers", "at": "2s", "for": "1ms", "extra": "4s", "on": "logged", "nth": 3}`), &c))
	require.True(t, c.Kind.Foreign())
	require.NoError(t, c.Validate())
	simpler := c.Simpler(3)
	require.Len(t, simpler, 2)
	for _, s := range simpler {
		require.Equal(t, c.Who, s.Who)
		require.Equal(t, c.For, s.For, "it may need one")
	}
	c.Kind = "flop"
	require.ErrorContains(t, c.Validate(), `no fault is called "flop"`)
}
