//go:build linux && (amd64 || arm64)

package verdicts

import (
	"cmp"
	"flag"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

var tier = flag.String("tier", "B", "the `tier` of the hiding places in Go")

// hidingPlace is a case of the generator in which a verdict has been wrong. A few random cases would seldom meet it.
type hidingPlace struct {
	name    string
	seed    int // the first to try; later ones are tried if it does not reach the moment
	givesUp GivingUp
	kind    Kind
	at      string // a moment and a client
	fails   bool   // a note is not enough
}

func TestNothingHidesInGo(t *testing.T) {
	slowtest.Rebuilds(t)
	site := inGo(*tier, nil).newProject(t, nil)
	for _, place := range []hidingPlace{
		{name: "an_observing_run", seed: 2, kind: Assertion, at: "end.1"},
		{name: "a_mistake_after_a_quiet_end", seed: 2, kind: Mistake, at: "peer-left"},
		{name: "an_assertion_after_a_quiet_end", seed: 2, kind: Assertion, at: "peer-left"},
		{name: "a_long_outage", seed: 10, kind: Assertion, at: "in-outage.1"},
		{name: "the_assertion_of_one_who_gives_up", seed: 10, kind: Assertion, at: "recovered.2", givesUp: Reports, fails: true},
		{name: "the_panic_of_one_who_gives_up", seed: 10, kind: TwoHolders, at: "in-outage.2", givesUp: Crashes, fails: true},
	} {
		t.Run(place.name, func(t *testing.T) { place.check(t, site, 2) })
	}
	t.Run("a_short_session", func(t *testing.T) {
		script := Script{Work: Relay, Ending: Closes, GivesUp: Never, Session: 1, Rounds: 6, Clients: mostClients}
		site.check(t, program{Script: script, seed: 1, moreSeeds: 39})
	})
}

func TestNothingHidesBehindSIGTERM(t *testing.T) {
	slowtest.EndToEnd(t)
	place := hidingPlace{seed: 1, kind: Assertion, at: "end.1", fails: true}
	place.check(t, withProcesses(prepareCommand).newProject(t, nil), 1)
}

func (place hidingPlace) check(t *testing.T, site *project, clients int) {
	script := Script{Work: Register, Ending: Closes, GivesUp: cmp.Or(place.givesUp, Never), Session: 4, Rounds: 6, Clients: clients}
	for seed := place.seed; seed < place.seed+40 && !t.Failed(); seed++ {
		p := program{Script: script, seed: seed}
		reached := site.check(t, p).truth
		i := slices.IndexFunc(reached, func(mark string) bool { return strings.HasPrefix(mark, place.at+".") })
		if i >= 0 && (script.GivesUp == Never || reached.has(GaveUp)) {
			t.Log("seed", seed)
			p.Misdeeds = []Misdeed{{place.kind, reached[i]}}
			h := site.check(t, p)
			require.Contains(t, h.truth, place.kind.Done())
			require.False(t, place.fails && h.result() != finding, "the test has no finding:\n%s", h.output)
			return
		}
	}
	t.Error("no seed has reached", place.at)
}
