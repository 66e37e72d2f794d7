package zootest

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var (
	anybody  = zk.WorldACL(zk.PermAll)
	longData = strings.Repeat("\xff0123456789", 20)
)

// mirrorStats writes some nodes, and then stores the stats that the servers give for them.
func mirrorStats(p *Process) {
	withSession(p, func(c *zk.Conn) {
		for _, err := c.Create("/a", nil, 0, anybody); err != nil && p.Running(); _, err = c.Create("/a", nil, 0, anybody) {
			time.Sleep(100 * time.Millisecond)
		}
		c.Create("/a/gone", nil, 0, anybody)
		c.Multi(&zk.CreateRequest{Path: "/a/mine", Acl: anybody, Flags: zk.FlagEphemeral}, &zk.SetDataRequest{Path: "/a", Version: -1})
		c.Set("/a/mine", []byte(longData), -1)
		c.Delete("/a/gone", -1)
		_, parent, _ := c.Get("/a")
		_, child, _ := c.Get("/a/mine")
		c.Create("/stats", fmt.Appendf(nil, "%d %d", *parent, *child), 0, anybody)
		<-p.Context().Done()
	})
}

func statsMatch(t *Tree) error {
	mine := t.Get("/a/mine")
	if got, want := fmt.Sprintf("%d %d", t.Get("/a").Stat(), mine.Stat()), t.Get("/stats").Data(); got != want {
		return fmt.Errorf("the tree has %s, and the client saw %s", got, want)
	}
	if mine.Data() != longData || mine.Owner() != 1 {
		return errors.New("the data or the owner is wrong")
	}
	return nil
}

func nothingIsDeleted(t *Tree) error {
	for _, after := range t.Changes("/a/*") {
		if !after.Exists() {
			return fmt.Errorf("process %d deleted %s", t.Author(), after.Name())
		}
	}
	return nil
}

// miscount adds two at a time, except once.
func miscount(p *Process) {
	withSession(p, func(c *zk.Conn) {
		c.Create("/count", []byte("0"), 0, anybody)
		for _, n := range []string{"2", "3", "5", "7", "9"} {
			c.Set("/count", []byte(n), -1)
		}
	})
}

func isEven(t *Tree) error {
	if n := t.Get("/count").Data(); n[0]%2 == 1 {
		return fmt.Errorf("%s is odd", n)
	}
	return nil
}

// lateWorker meets client A's deadline long after the faults would have ended, if it is still running.
func lateWorker(limit time.Duration) func(*Process) {
	return func(p *Process) {
		if p.Index() == 1 {
			p.Within("done", "7", limit)
		} else if time.Sleep(30 * time.Second); p.Running() {
			p.Happened("done", "7")
		}
	}
}

func init() {
	add := func(name string, w World, program func(*Process), options ...Option) {
		w.Duration = 3 * time.Second
		hunt := func(t *testing.T) { Hunt(t, w, program, append(options, NoFaults())...) }
		victims = append(victims, testing.InternalTest{Name: "Property" + name, F: hunt})
	}
	one, kept, accepted := World{Clients: 1}, Always("kept", nothingIsDeleted), Accept("always: kept", "it is meant to fail")
	add("Stats", one, mirrorStats, Eventually("stats", statsMatch), kept, accepted)
	add("OnApache", World{Clients: 1, Apache: true}, mirrorStats, Eventually("stats", statsMatch), kept, accepted)
	add("Broken", one, mirrorStats, kept)
	add("Expected", one, mirrorStats, kept, Expect("kept"))
	add("Twice", one, mirrorStats, kept, kept)
	add("Typo", one, mirrorStats, Always("typo", func(t *Tree) error { t.Get("/b"); return nil }))
	add("Panics", one, mirrorStats, Always("first", func(t *Tree) error { return errors.New(t.Children("/a")[0].Name()) }))
	victims = append(victims, testing.InternalTest{Name: "PropertyFatal", F: func(t *testing.T) {
		Hunt(t, one, mirrorStats, NoFaults(), Always("first", func(*Tree) error { t.FailNow(); return nil }))
	}})
	add("PanicsBesideExpect", one, mirrorStats, kept, Expect("kept"), Always("first", func(t *Tree) error { _ = t.Children("/a")[1]; return nil }))
	calls := 0
	add("Counts", one, miscount, Expect("tires"), Eventually("tires", func(t *Tree) error {
		if calls++; calls > 1 {
			return errors.New("enough")
		}
		return nil
	}))
	var firstSeen int64
	add("Remembers", one, miscount, Expect("same"), Always("same", func(t *Tree) error {
		created := t.Get("/count").Stat().Ctime
		if firstSeen = cmp.Or(firstSeen, created); created != 0 && created != firstSeen {
			return errors.New("it was created at another time")
		}
		return nil
	}))
	add("Onset", one, miscount, Eventually("even", isEven))
	add("Met", World{Clients: 2}, lateWorker(time.Minute))
	add("Missed", World{Clients: 2}, lateWorker(20*time.Second))
	victims = append(victims, testing.InternalTest{Name: "PropertySlow", F: func(t *testing.T) {
		early := fault.Clause{Kind: fault.Isolate, Who: fault.Client(1), At: clock.Span(time.Second), For: clock.Span(time.Second)}
		Hunt(t, World{Clients: 2}, lateWorker(25*time.Second), Faults(func(*rand.Rand) []fault.Clause { return []fault.Clause{early} }))
	}})
}

func requireHunt(t *testing.T, name string, passes bool, says string) {
	t.Helper()
	passed, output := victim(t, t.TempDir(), "^"+name+"$", "-zoobreak.seeds=1..1", "-zoobreak.verbose")
	require.Equal(t, passes, passed, output)
	require.Regexp(t, "(?s)"+says, output)
}

const statsJudged = `eventually "stats": judged 1 time.*Checked:( "stats"|.*its conditions come to hold).*Accepted: always: kept, violated in 1 run`

func TestPropertiesInAHunt(t *testing.T) {
	for _, c := range []struct {
		name   string
		passes bool
		says   string
	}{
		{"Stats", true, statsJudged},
		{"Broken", false, `"kept" does not hold after client A's delete at .*: process 1 deleted gone.*/a/gone: "" -> missing`},
		{"Expected", true, `process 1 deleted gone`},
		{"Twice", false, `two properties have the name "kept"`},
		{"Typo", true, `warning: PropertyTypo: always "typo": tested nothing, because it read only missing nodes`},
		{"Panics", false, `panics at properties_test.go:\d+, which is a mistake in the test`},
		{"PanicsBesideExpect", false, `"first" panics at`},
		{"Counts", false, `the property "tires" keeps state`},
		{"Fatal", false, `"first" calls t.Fatal, t.Skip or require at properties_test.go:\d+; it must return an error`},
		{"Onset", false, `9 is odd.*It stopped holding with client A's setData at [^\n]*: 3 is odd.*sends setData /count "3"`},
		{"Met", true, `within "done": 1 deadline judged; the longest took (29\.9|30)`},
		{"Missed", false, `"done" was due for "7" within 20s`},
		{"Slow", false, `within 25s`}, // only the added run without faults shows it
	} {
		t.Run(c.name, func(t *testing.T) { requireHunt(t, "Property"+c.name, c.passes, c.says) })
	}
}

// Repeating a run does not show this state, so the pool does not notice it.
func TestAPropertyThatRemembersAnotherSeedIsNoExpectedFinding(t *testing.T) {
	passed, output := victim(t, t.TempDir(), "^PropertyRemembers$", "-zoobreak.workers=1", "-zoobreak.shrink=0", onStockRuntime)
	require.False(t, passed, output)
	require.Contains(t, output, `the property "same" keeps state`)
}

func TestPropertiesOnApache(t *testing.T) {
	slowtest.EndToEnd(t)
	realproc.Need(t)
	if _, err := apachezk.ClassPath(); err != nil {
		t.Skip(err)
	}
	requireHunt(t, "PropertyOnApache", true, statsJudged)
}
