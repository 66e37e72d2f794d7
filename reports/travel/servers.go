package travel

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// What servers have.
const (
	promised      = "accepted epoch" // it follows no leader of an earlier one
	epoch         = "epoch"
	term          = "led in term" // of a custom service
	logEnd        = "log ends at"
	committed     = "committed" // leaders only
	applied       = "applied"
	openSessions  = "sessions"
	onDisk        = "on disk" // of a server that is observed from outside, from an election until it serves
	readOnly      = "read-only"
	configuration = "configuration"
)

// Stages are the values that a transaction moves on its way through a server, in that order.
var Stages = []string{logEnd, committed, applied}

// Role is what a server does; besides these, it looks for a leader, follows or observes.
const (
	Role    = "role"
	Leading = "leading"
	Down    = "down"
	Running = "running" // a server of a custom service that has named no role
)

// Trees begins the name of whose state the znodes are that a server has applied.
const Trees = "tree of "

func treeOf(server int) actor.Actor { return actor.Actor{Kind: actor.Tree, Number: server} }

func roleState(role history.ServerRole) actor.State {
	switch role {
	case history.Leading:
		return actor.Leading
	case history.Following, history.Observing:
		return actor.Following
	}
	return actor.Looking
}

func (t *traveller) server(f *history.Fact) {
	who := actor.ServerNumber(f.Server)
	switch {
	case t.custom && f.Kind == history.Started:
		t.setState(who, Role, Running, actor.Following)
		return
	case t.custom && f.Kind == history.Established:
		t.set(who, term, fmt.Sprint(f.Epoch))
		return
	}
	switch f.Kind {
	case history.Started:
		t.setState(who, Role, "starts", actor.Looking)
	case history.Stopped, history.Halted:
		t.stops(f)
	case history.Role:
		t.setState(who, Role, cmp.Or(f.Note, string(f.Role)), roleState(f.Role))
		if f.Role != history.Leading {
			t.set(who, committed, "") // what it knew as a leader
		}
	case history.Promised:
		t.set(who, promised, fmt.Sprint(f.Epoch))
	case history.Adopted, history.Established:
		t.set(who, epoch, fmt.Sprint(f.Epoch))
		t.set(who, onDisk, "")
	case history.Synced:
		t.set(who, onDisk, "")
	case history.Logged:
		t.set(who, logEnd, f.Zxid.String())
	case history.Committed:
		t.set(who, committed, f.Zxid.String())
	case history.Applied:
		t.set(who, applied, f.Zxid.String())
		t.grow(f)
	case history.Restored:
		t.set(who, applied, f.Zxid.String())
		t.restore(f)
	case history.ServiceActed:
		t.observed(f)
	case history.ReadOnlyBegan:
		t.set(who, readOnly, "yes")
	case history.ReadOnlyEnded:
		t.set(who, readOnly, "")
	case history.Configured:
		t.set(who, configuration, f.Note)
	case history.SessionOpened, history.SessionClosed, history.SessionClosing, history.SessionExpired:
		t.session(f)
	}
}

// observed takes what was read from a server's disk. The tree of such a server is known only while it leads.
func (t *traveller) observed(f *history.Fact) {
	if f.Service == nil || f.Service.Kind != history.ServerStep || f.Epoch == 0 {
		return
	}
	who := actor.ServerNumber(f.Server)
	t.set(who, onDisk, fmt.Sprintf("currentEpoch %d, log ends at %s", f.Epoch, f.Zxid))
	for _, what := range []string{epoch, applied, openSessions} {
		t.set(who, what, "")
	}
	t.forget(treeOf(f.Server))
}

// stops leaves a server what is on its disk.
func (t *traveller) stops(f *history.Fact) {
	who := actor.ServerNumber(f.Server)
	kept := t.state[who.NameIn(t.log)][logEnd]
	t.abandonSession(who)
	t.forget(who)
	t.forget(treeOf(f.Server))
	t.trees.stop(f.Server)
	t.sessions.stop(f.Server)
	t.setState(who, Role, Down, actor.Down)
	t.set(who, logEnd, kept)
}

// grow carries out a transaction in the tree of the server that has applied it.
func (t *traveller) grow(f *history.Fact) {
	for _, c := range t.trees.apply(f) {
		t.set(treeOf(f.Server), c.path, t.show(c.now))
	}
}

// restore gives a server the tree that it has got as a whole.
func (t *traveller) restore(f *history.Fact) {
	whole := t.trees.restore(f)
	for _, path := range sortedKeys(t.state[treeOf(f.Server).String()]) {
		if _, stays := whole.nodes[path]; !stays {
			t.set(treeOf(f.Server), path, "")
		}
	}
	for _, path := range sortedKeys(whole.nodes) {
		n := whole.nodes[path]
		t.set(treeOf(f.Server), path, t.show(&n))
	}
	t.sessions.open[f.Server] = whole.sessions
	t.listSessions(f.Server)
}

// show says what a znode is, as far as it is known.
func (t *traveller) show(n *znode) string {
	if n == nil {
		return ""
	}
	said := []string{fmt.Sprintf("version %d", n.version)}
	if n.data != "" {
		said = append([]string{fmt.Sprintf("%q", n.data)}, said...)
	}
	if n.owner != 0 {
		said = append(said, "ephemeral of "+t.sessions.name(n.owner))
	}
	return strings.Join(said, ", ")
}

func sortedKeys[V any](m map[string]V) []string { return sorting.Keys(m) }
