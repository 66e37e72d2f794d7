package properties

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// drawService has tasks with random names, of which the first is always done, and at times the others.
func drawService(r *rand.Rand) *run {
	x := newRun().commit(1, "/app=", "/app/tasks=", "/app/done=", "/app/members=", "/app/members/ann=", "/app/shard1=")
	x.commit(1, "/app/master="+[]string{"ann", "bob", ""}[r.IntN(3)])
	for i := range 1 + r.IntN(4) {
		name := []string{"wash", "cook", "shop", "iron"}[i] + []string{"", fmt.Sprintf("-%x0", r.Uint32())}[r.IntN(2)]
		if x.commit(2, "/app/tasks/"+name+"="); i == 0 || r.IntN(2) == 0 {
			x.commit(2, "/app/done/"+name+"=")
		}
	}
	return x
}

// readers each ask for one path in their own way. Some of the paths that they build from it are rightly missing.
var readers = []struct {
	path string
	read func(t *Tree, path string)
}{
	{"/app/master", func(t *Tree, path string) { t.Get("/app/members/" + t.Get(path).Data()) }},
	{"/app/tasks", func(t *Tree, path string) { t.Children(path) }},
	{"/app/tasks", func(t *Tree, path string) { t.Glob(path + "/*") }},
	{"/app/tasks", func(t *Tree, path string) {
		for _, after := range t.Changes(path + "/*") {
			t.Glob("/app/*/" + after.Name())
		}
	}},
	{"/app/done", func(t *Tree, path string) {
		for _, task := range t.Children("/app/tasks") {
			t.Get(path + "/" + task.Name())
		}
	}},
	{"/app/shard", func(t *Tree, path string) { t.Get(path + "1"); t.Get(path + "2") }},
}

func TestAPropertyIsToldExactlyIfItNamesAPathThatNeverExists(t *testing.T) {
	for seed := range uint64(200) {
		r := rand.New(rand.NewPCG(seed, 3))
		reader, misspelled := readers[r.IntN(len(readers))], r.IntN(2) == 0
		path := reader.path
		if misspelled {
			path = []string{path + "x", strings.TrimPrefix(path, "/app"), "/ap" + path[4:]}[r.IntN(3)]
		}
		var sum []recorded.Property
		for range 3 {
			c := drawService(r).always(func(t *Tree) error {
				t.Get("/app")
				reader.read(t, path)
				return nil
			})
			sum = declared.SumProperties(sum, c.Properties)
		}
		told := fmt.Sprint(declared.Untested(&recorded.Recipes{Properties: &sum}))
		if misspelled {
			require.Contains(t, told, "it names "+path, "seed %d", seed)
		} else {
			require.Equal(t, "[]", told, "seed %d", seed)
		}
	}
}

func TestANodeThatExistsInSomeRunsIsNotMissing(t *testing.T) {
	for name, read := range map[string]func(*Tree){
		"by its changes": func(t *Tree) {
			for range t.Changes("/flag") {
			}
		},
		"beside a listing": func(t *Tree) { t.Children("/"); t.Get("/flag") },
	} {
		told := func(nodes ...string) string {
			var sum []recorded.Property
			for _, node := range nodes {
				c := newRun().commit(1, "/app=").commit(2, node+"=").always(func(t *Tree) error {
					t.Get("/app")
					read(t)
					return nil
				})
				sum = declared.SumProperties(sum, c.Properties)
			}
			return fmt.Sprint(declared.Untested(&recorded.Recipes{Properties: &sum}))
		}
		require.Equal(t, "[]", told("/other", "/flag", "/other"), name)
		require.Contains(t, told("/other", "/flags"), "it names /flag,", name)
	}
}

func TestALongMessageIsCut(t *testing.T) {
	c := newRun().commit(1, "/a=").always(func(*Tree) error { return errors.New(strings.Repeat("é", 1<<20)) })
	require.Less(t, len(c.Findings[0].Message), 2200)
	require.Contains(t, c.Findings[0].Property.Message, "é... (2095152 more bytes)")
}

func TestStatsCountEachOperationOfAMulti(t *testing.T) {
	var root, parent string
	newRun().commit(1, "/m=").commit(2, "/m/t", "/m/t").always(func(t *Tree) error {
		r, m := t.Get("/").Stat(), t.Get("/m").Stat()
		root, parent = fmt.Sprint(r.Cversion, r.NumChildren), fmt.Sprint(m.Cversion, m.NumChildren, m.Pzxid.Counter())
		return nil
	})
	require.Equal(t, "0 2", root)
	require.Equal(t, "2 0 2", parent)
}

func (r *run) garbles(at int, kind history.FactKind, text string) *run {
	r.log.Fact(history.Fact{Kind: kind, At: second(at), Client: 1, Guest: &history.Guest{Data: text}})
	return r
}

func TestUnreadableStatements(t *testing.T) {
	const condition, happened = factkind.UnreadableEventually, factkind.UnreadableHappened
	checkCases(t, Set{}, 1, map[string]progressCase{
		"after true":    {newRun().is(1, true).garbles(2, condition, "p no"), outcome.Vacuous, ""},
		"after false":   {newRun().is(1, false).garbles(2, condition, `"p" yes`), outcome.Vacuous, ""},
		"another name":  {newRun().is(1, false).garbles(2, condition, "pq yes"), outcome.Fail, ""},
		"stated afresh": {newRun().is(1, false).garbles(2, condition, "").is(3, false), outcome.Fail, "at 3.0"},
	})
	checkCases(t, Set{}, 2, map[string]progressCase{
		"in time":      {newRun().due(1).garbles(2, happened, "p 7 at last"), outcome.Vacuous, ""},
		"no id":        {newRun().due(1).garbles(2, happened, "p"), outcome.Vacuous, ""},
		"another id":   {newRun().due(1).garbles(2, happened, "p 8 at last"), outcome.Fail, ""},
		"too late":     {newRun().due(1).garbles(5, happened, "p 7 at last"), outcome.Fail, ""},
		"another name": {newRun().due(1).garbles(2, happened, "q 7 at last"), outcome.Fail, ""},
	})
}

func TestConditionsOfAProgramThatFinishes(t *testing.T) {
	healed := func(holds bool) *run { return newRun().is(1, holds).fact(10, history.Healed) }
	for name, c := range map[string]progressCase{
		"true in time":       {healed(false).is(69, true), outcome.Pass, ""},
		"true too late":      {healed(false).is(90, true), outcome.Fail, "holds only at 90.0"},
		"never true":         {healed(false), outcome.Fail, "does not hold when the program ends"},
		"false at its limit": {healed(true).is(60, false), outcome.Fail, "became false for client A at 60.0"},
		"false at shutdown":  {healed(true).is(95, false), outcome.Vacuous, ""},
	} {
		wait := NewWait(second(100), usualWait.Stay/4, usualWait.Converge, 0)
		c.run.fact(100, history.Returned).log.Fact(history.Fact{Kind: factkind.PropertiesAwaited, At: second(110), Guest: &history.Guest{Wait: &wait}})
		got := Set{}.Checkers()[1].Check(&c.run.log)
		require.Equal(t, c.verdict, got.Verdict, name)
		require.Contains(t, fmt.Sprint(got.Findings), c.says, name)
	}
}
