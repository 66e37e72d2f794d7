package recipes

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// group understands what is told of groups, caches and the like:
//
//	A lists /group 3 A B      sees these members, at zxid 3
//	A stores /x a             once, at the zxid after the last    A replaces /x a
//	A shows /x a              in its cache; nothing: no node      A shows all /x=a
//	A finds /x=a              there, when it looks itself
//	A fills /meet 7           A meets /meet 7
//	A polls A B               as the names of members             A hands over /parts/p1
func (s *teller) group(op history.Op, w []string) {
	on := func(name string, path string) { op.Kind, op.Name, op.Path = history.Recipe, name, wire.Path(path) }
	switch w[0] {
	case "lists":
		on("see", w[1])
		op.Zxid, op.Text = wire.Zxid(s.number(w[2])), strings.Join(w[3:], " ")
	case "stores", "replaces":
		on(map[string]string{"stores": "set", "replaces": "replace"}[w[0]], w[1])
		s.zxid++
		op.Zxid, op.Text = s.zxid, w[2]
	case "shows":
		on("show", w[1])
		if op.Text = strings.Join(w[2:], " "); op.Text != "" {
			op.Value = 1
		}
		if w[1] == "all" {
			op.Name = "show all"
		}
	case "finds":
		on("look", "/")
		op.Text = strings.Join(w[1:], " ")
	case "fills", "meets":
		on(strings.TrimSuffix(w[0], "s"), w[1])
		op.Value = s.number(w[2])
	case "polls":
		op.Kind, op.Name, op.Path, op.Text = history.Call, "childrenw", "/parts/members", strings.Join(w[1:], " ")
	case "hands":
		on("hand over", w[2])
	}
	s.did(op, history.OK)
}

func TestAViewIsOfOneMoment(t *testing.T) {
	const here = "A acquires /group 1\n A has /group/a\n B acquires /group 2\n B has /group/b\n" // at zxids 1 and 2
	judged(t, Views(), here+"C lists /group 1 A\n C lists /group 2 A B")
	judged(t, Views(), here+"C lists /group 2 A", "GROUP-past: a view that never was")
	judged(t, Views(), here+"C lists /group 2 A B\n C lists /group 1 A", "GROUP-past: an older view")
	judged(t, Views(), here+"A expires\n /group/a is gone\n C lists /group 2 A B\n C lists /group 3 B") // late is not wrong
	judged(t, Views(), here+"A expires\n /group/a is gone\n A lists /group 3 A B", "GROUP-past: a view that never was")
}

// What a view lacks is not held against it.
func TestViewsThatSayLess(t *testing.T) {
	const here = "A acquires /group 1\n A has /group/a\n"
	judged(t, Views(), here+"B lists /group 0 C\n B lists /group 1 A") // of no moment
	judged(t, Views(), here+"B lists /group 1 A\n B lists /group 1 A", "GROUP-past: an older view")
	judged(t, Views(), "B lists /group 1 A") // no server says who was there
}

func TestInTheEndAllSeeWhoIsThere(t *testing.T) {
	const (
		here  = "A acquires /group 1\n A has /group/a\n B acquires /group 2\n B has /group/b\n"
		wrong = "GROUP-settled: not who is there"
	)
	judged(t, Views(), here+"C lists /group 2 A B\n healed\n 12s\n C acquires /other 3")
	judged(t, Views(), here+"B expires\n /group/b is gone\n C lists /group 3 A\n healed\n 12s\n C acquires /other 3", wrong) // B believes in it
	judged(t, Views(), here+"B dies\n /group/b is gone\n C lists /group 3 A\n healed\n 12s\n C acquires /other 3")
	judged(t, Views(), here+"B dies\n C lists /group 2 A B\n healed\n 12s\n C acquires /other 3", wrong)
	judged(t, Views(), here+"C lists /group 1 A\n healed\n 12s\n B releases /group\n C acquires /other 3") // B has only just left
	judged(t, Views(), here+"C lists /group 1 A\n healed\n 12s\n C acquires /other 3", wrong)
	judged(t, Views(), here+"C lists /group 1 A\n healed\n 2s\n C acquires /other 3") // not everybody may have heard
}

func TestACacheNeverGoesBack(t *testing.T) {
	const written = "A stores /x a\n A stores /x b\n"
	judged(t, Caches(), written+"B shows /x a\n B shows /x b\n B shows /x")
	judged(t, Caches(), written+"B shows /x b\n B shows /x a", "CACHE-past: an older value")
	judged(t, Caches(), written+"B shows /x b\n B shows /x\n B shows /x b", "CACHE-past: an older value")
	judged(t, Caches(), written+"B shows /x b\n C shows /x a") // each by itself
	judged(t, Caches(), written+"B shows /x c", "CACHE-past: a value that nobody wrote")
	judged(t, Caches(), written+"B shows /y a", "CACHE-past: a value that nobody wrote")
	require.Equal(t, 1, judged(t, Caches(), "A replaces /x a\n B shows /x a").Threats[Remade])
}

func TestInTheEndACacheShowsWhatIsThere(t *testing.T) {
	judged(t, Caches(), "healed\n A finds /x=a\n 1s\n A shows all /x=a\n A finds /x=a")
	judged(t, Caches(), "A shows /x\n healed\n A finds /x=a\n 1s\n A shows all /x=b\n A finds /x=a", "CACHE: not what is there")
	judged(t, Caches(), "healed\n -200ms\n A finds /x=a\n 1s\n A shows all /x=b\n A finds /x=a", "CACHE: not what is there") // from that moment on
}

func TestWhatACacheShowsMeanwhileMayBeOld(t *testing.T) {
	for _, story := range []string{
		"A finds /x=a\n 1s\n A shows all /x=b\n A finds /x=a\n healed", // there may be faults
		"healed\n A finds /x=a\n 1s\n A shows all /x=b\n A finds /x=b", // it changes
	} {
		require.Equal(t, outcome.Vacuous, Caches().Check(tell(t, story)).Verdict, story)
	}
}

func TestAPartThatNobodyHas(t *testing.T) {
	parts := Parts([]string{"p1", "p2"}, time.Second)
	const in = "A acquires /parts/members/A 0\n A has /parts/members/a\n A acquires /parts/p1 1\n"
	judged(t, parts, in+"A acquires /parts/p2 2\n healed\n 12s\n B acquires /other 3")
	judged(t, parts, in+"healed\n 12s\n B acquires /other 3", "PARTS-owned: a part that nobody has")
	judged(t, parts, in+"B acquires /parts/p2 2\n B dies\n healed\n 12s\n C acquires /other 3", "PARTS-owned: a part that nobody has")
	require.Equal(t, outcome.Vacuous, parts.Check(tell(t, in+"healed\n 1s\n B acquires /other 3")).Verdict, "there was no time")
	require.Equal(t, outcome.Vacuous, parts.Check(tell(t, in+"healed\n 12s\n B has /parts/members/b\n 1s\n B acquires /other 3")).Verdict, "nor since somebody has come")
	judged(t, parts, in+"healed\n 2790ms\n B acquires /other 3", "PARTS-owned: a part that nobody has") // three seconds, to the moment
}

func TestAPartThatMovesAtOnce(t *testing.T) {
	parts := Parts(nil, time.Second)
	judged(t, parts, "A polls a\n A polls a b\n 1s\n A polls a b\n A hands over /parts/p1")
	judged(t, parts, "A polls a\n 1s\n A polls a b\n A hands over /parts/p1", "PARTS-stable: a part moves at once")
	judged(t, parts, "A polls a\n 1s\n A polls a b\n fault clockrate client 1\n A hands over /parts/p1")
}

func TestAllWhoMeetAreToldTheSame(t *testing.T) {
	judged(t, Meetings(), "A fills /m 1\n B meets /m 1\n C meets /m 1\n A fills /n 2")
	judged(t, Meetings(), "A fills /m 1\n B fills /m 2", "MEET: two answers")
	require.Equal(t, 1, judged(t, Meetings(), "A fills /m 1\n B meets /m 1\n C fills /m 1\n C fills /n 1").Threats[Contended])
	judged(t, Meetings(), "A fills /m 1\n A fills /n 2\n B meets /m 2", "MEET: two answers", "MEET: nobody's answer")
}
