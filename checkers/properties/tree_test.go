package properties

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// run builds a history, in which client A has session 7.
type run struct {
	log  history.Log
	zxid wire.Zxid
}

func newRun() *run {
	r := &run{zxid: wire.MakeZxid(1, 0)}
	r.log.Return(r.log.Call(0, history.Op{Client: 1, Kind: history.Wire, Name: history.Handshake, Session: 7}), 1, history.OK, nil)
	return r
}

func second(n int) clock.Instant { return clock.Instant(time.Duration(n) * time.Second) }

// commit has two servers apply a multi. "/a=1" writes a node, and "/a" deletes it.
func (r *run) commit(at int, changes ...string) *run {
	r.zxid++
	for server := 1; server <= 2; server++ {
		r.log.Fact(history.Fact{Kind: history.Applied, At: second(at), Server: server, Zxid: r.zxid, Session: 7, Xid: 1, Op: wire.OpMulti})
		for _, c := range changes {
			path, data, exists := strings.Cut(c, "=")
			state := &history.Guest{Data: data, Missing: !exists}
			r.log.Fact(history.Fact{Kind: history.NodeChanged, At: second(at), Server: server, Zxid: r.zxid, Path: wire.Path(path), Guest: state})
		}
	}
	return r
}

func (r *run) always(check func(*Tree) error) outcome.Check {
	return Set{OfTree: []Property{New(recorded.Always, "p", check)}}.Checkers()[0].Check(&r.log)
}

func inOnePlace(t *Tree) error {
	if at := t.Glob("/*/task"); len(at) > 1 {
		return fmt.Errorf("it is at %v", at)
	}
	return nil
}

func TestAMultiIsOneTransaction(t *testing.T) {
	start := func() *run { return newRun().commit(1, "/open=", "/done=", "/open/task=x") }
	moved := start().commit(2, "/done/task=x", "/open/task").always(inOnePlace)
	require.Equal(t, outcome.Pass, moved.Verdict)
	require.Equal(t, 2, moved.Examined)

	copied := start().commit(2, "/done/task=x").commit(3, "/open/task").always(inOnePlace)
	require.Len(t, copied.Findings, 1)
	f := copied.Findings[0]
	require.Equal(t, "always: p", f.Signature)
	require.Equal(t, `"p" does not hold after client A's multi at 2.000000s: it is at [/done/task /open/task]`, f.Message)
	require.Contains(t, f.Detail, "  /done/task: missing -> \"x\"\n  /open/task: \"x\"\n  children of /: [done open]\n")
}

func TestAListingIsShownBeforeAndAfter(t *testing.T) {
	c := newRun().commit(1, "/q/a=").commit(2, "/q/a", "/q/b=", "/q/c=").always(func(t *Tree) error {
		if len(t.Children("/q")) > 1 {
			return errors.New("too many")
		}
		return nil
	})
	require.Contains(t, c.Findings[0].Detail, "children of /q: [a] -> [b c]")
}

func TestOnlyAChangeOfWhatWasReadCausesACall(t *testing.T) {
	calls := 0
	newRun().commit(1, "/a/x=1").commit(2, "/b=1").commit(3, "/a/x=2").commit(4, "/a/y=").always(func(t *Tree) error {
		calls++
		t.Children("/a")
		return nil
	})
	require.Equal(t, 2, calls)
}

func TestReadingOnlyMissingNodesTestsNothing(t *testing.T) {
	c := newRun().commit(1, "/open/job=").always(inOnePlace)
	require.Equal(t, outcome.Vacuous, c.Verdict)
	paths := []recorded.NamedPath{{Shape: "/"}, {Shape: "/*/task", Missing: "/*/task"}}
	require.Equal(t, []recorded.Property{{Kind: recorded.Always, Name: "p", Empty: 1, Paths: &paths}}, c.Properties)
}

func TestAPanicIsAtTheUsersLine(t *testing.T) {
	for says, check := range map[string]func(*Tree){
		"index out of range":    func(t *Tree) { _ = t.Children("/a")[0] },
		"does not begin with /": func(t *Tree) { t.Get("a") },
		"is malformed":          func(t *Tree) { t.Glob("/[") },
		"negative Repeat count": func(t *Tree) { t.Get(strings.Repeat("/", len(t.Children("/a"))-1)) },
	} {
		f := newRun().commit(1, "/a=").always(func(t *Tree) error { check(t); return nil }).Findings[0]
		require.Equal(t, outcome.Misuse, f.Class)
		require.Regexp(t, `panics at tree_test.go:\d+, .*`+says, f.Message)
	}
}

func TestTheTreeGoesBackWhenDataIsLost(t *testing.T) {
	r := newRun().commit(1, "/a=1").commit(2, "/a=2", "/b=")
	r.log.Fact(history.Fact{Kind: history.Established, At: second(3), Server: 1, Epoch: 2, Zxid: r.zxid - 1})
	r.zxid = wire.MakeZxid(2, 0)
	var seen []string
	r.commit(4, "/c=").always(func(t *Tree) error {
		seen = append(seen, fmt.Sprint(t.Get("/a").Data(), t.Children("/")))
		return nil
	})
	require.Equal(t, []string{"1[/a]", "2[/a /b]", "1[/a]", "1[/a /c]"}, seen)
}

// Two properties make the same random reads, and return all that they saw. One is called after every transaction.
func TestASkippedCallWouldHaveSeenTheSame(t *testing.T) {
	paths := rapid.SampledFrom([]string{"/a/x", "/a/y", "/b/x", "/b/y", "/c"})
	patterns := rapid.SampledFrom([]string{"/", "/a", "/a/x", "/c", "/*", "/*/x", "/a/*", "/[ab]/?"})
	readers := []func(*Tree, string) string{
		func(t *Tree, p string) string { return fmt.Sprint(t.Get(p).Exists(), t.Get(p).Data()) },
		func(t *Tree, p string) string { return fmt.Sprint(t.Children(p)) },
		func(t *Tree, p string) string { return fmt.Sprint(t.Glob(p)) },
		func(t *Tree, p string) (saw string) {
			for _, n := range t.Glob(p) {
				saw += fmt.Sprint(n.Stat())
			}
			return saw
		},
		func(t *Tree, p string) (saw string) {
			for before, after := range t.Changes(p) {
				saw += before.Data() + ">" + after.Data()
			}
			return saw
		},
	}
	rapid.Check(t, func(t *rapid.T) {
		r, model := newRun(), map[string]bool{}
		for i, written := range rapid.SliceOfN(rapid.SliceOfN(paths, 1, 3), 1, 20).Draw(t, "transactions") {
			for k, path := range written {
				if delete(model, path); rapid.Bool().Draw(t, "write") {
					model[path], written[k] = true, fmt.Sprint(path, "=", i)
				}
			}
			r.commit(i, written...)
		}
		reader, pattern := rapid.SampledFrom(readers).Draw(t, "reader"), patterns.Draw(t, "pattern")
		lazy := func(t *Tree) error { return errors.New(reader(t, pattern)) }
		eager := func(t *Tree) error { t.Author(); return lazy(t) }
		set := Set{OfTree: []Property{New(recorded.Always, "lazy", lazy), New(recorded.Always, "eager", eager)}}
		both, s := set.evaluations(recorded.Always)
		for order := set.newReplay(&r.log, s); order.next(r.log.Next()); {
			both[0].update()
			require.True(t, both[1].update())
			require.Equal(t, both[1].message, both[0].message)
			require.NotPanics(t, func() { both[0].finding(always) })
		}
		tree := &both[1].tree
		require.Equal(t, fmt.Sprint(slices.Sorted(maps.Keys(model))), fmt.Sprint(append(tree.Glob("/*/*"), tree.Glob("/c")...)))
	})
}
