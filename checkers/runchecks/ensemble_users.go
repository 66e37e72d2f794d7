package runchecks

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// EnsembleUsers has the processes that may use a ZooKeeper beside the user's servers, by their numbers in the history.
type EnsembleUsers map[int]EnsembleUser

// EnsembleUser is one of them.
type EnsembleUser struct {
	Role   string
	Logged bool // patterns take its declarations from its log, which lags and leaves things out
}

// zooKeeperWords are the declarations that are checked against sessions and nodes.
var zooKeeperWords = []string{
	"leading", "not-leading", "registered", "retract", "missing", "view", "children",
	"acquiring", "acquired", "acquired-shared", "acquire-failed", "phantom", "releasing", "released", "release-failed",
}

// IsAboutZooKeeper reports whether the declaration of a pattern is one of those.
func IsAboutZooKeeper(declare string) bool {
	words := strings.Fields(strings.TrimPrefix(declare, "zoobreak: "))
	return len(words) > 0 && slices.Contains(zooKeeperWords, words[0])
}

// UncheckedDeclarations warns that a pass says nothing about what a server has declared as a client would.
func UncheckedDeclarations(server string) history.Warning {
	return history.Warning{
		Kind:    warnings.AssumptionBroken,
		Message: server + " is a server, so its declarations of leadership, views and registrations are not checked",
		Remedy: "they are checked if it uses the ZooKeeper of the file (zookeeper: 3); otherwise make its role a client, " +
			"or declare its leadership as a lock (acquired and releasing), which is checked for servers too",
	}
}

// WithoutUnconnected leaves out the declarations of the roles of servers that never talk to ZooKeeper. Those are about something else.
func (users EnsembleUsers) WithoutUnconnected(log *history.Log) (*history.Log, []history.Warning) {
	connected := map[string]bool{}
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Kind == history.Dialed && f.Guest.ZooKeeper {
			connected[users[f.Client].Role] = true
		}
	}
	unchecked := func(f history.Fact) bool {
		return f.Kind.Declares() && f.Client < 0 && !connected[users[f.Client].Role]
	}
	first := slices.IndexFunc(log.Facts, unchecked)
	if first < 0 {
		return log, nil
	}
	rest := *log
	rest.Facts = slices.DeleteFunc(slices.Clone(log.Facts), unchecked)
	return &rest, []history.Warning{UncheckedDeclarations(log.HostName(log.Facts[first].Client))}
}

// Certain returns the history without what the doubtful roles did at ZooKeeper, or the history itself if no role is doubtful.
// With locks it lacks their locks too.
func (users EnsembleUsers) Certain(log *history.Log, locks bool) *history.Log {
	doubtful := users.doubtful(log)
	if len(doubtful) == 0 {
		return log
	}
	rest := *log
	rest.Ops = slices.DeleteFunc(slices.Clone(log.Ops), func(op history.Op) bool {
		return doubtful[op.Client] && (op.Kind == history.Wire || locks && isOfLock(&op))
	})
	rest.Facts = slices.DeleteFunc(slices.Clone(log.Facts), func(f history.Fact) bool {
		return doubtful[f.Client] && (f.Kind.Declares() || locks && f.Kind == history.AcquireBegan)
	})
	return &rest
}

// doubtful returns the processes of the roles that declare through a log, or nothing. If the user's service reports nodes
// of its own, the declarations of its servers may be about either tree.
func (users EnsembleUsers) doubtful(log *history.Log) map[int]bool {
	declares, twoTrees := map[string]bool{}, false
	for i := range log.Facts {
		f := &log.Facts[i]
		if f.Kind.Declares() || slices.Contains(recipeKinds, f.Kind) {
			declares[users[f.Client].Role] = true
		}
		twoTrees = twoTrees || f.Kind == history.NodeChanged && f.Server == 0
	}
	for i := range log.Ops {
		if op := &log.Ops[i]; isOfLock(op) {
			declares[users[op.Client].Role] = true
		}
	}
	all := map[int]bool{}
	for _, process := range sorting.Keys(users) {
		if u := users[process]; u.Logged || !declares[u.Role] || twoTrees && process < 0 {
			all[process] = true
		}
	}
	return all
}

// recipeKinds are the other declarations by which a program takes part in a recipe.
var recipeKinds = []history.FactKind{history.AcquireBegan, factkind.DeclaredArrived, factkind.DeclaredEnqueued, factkind.DeclaredProcessed}

func isOfLock(op *history.Op) bool {
	return op.Kind == history.Acquire || op.Kind == history.Release || op.Kind == history.Phantom
}

// SucceededRequests counts the requests to ZooKeeper that took effect.
func SucceededRequests(log *history.Log) (n int) {
	for i := range log.Ops {
		if op := &log.Ops[i]; op.Kind == history.Wire && op.Status == history.OK {
			n++
		}
	}
	return n
}

// LeaksOf shows a checker only what is left of the servers, or only what is left of the clients.
func LeaksOf(c checkers.Checker, servers bool) checkers.Checker { return leaksOf{c, servers} }

type leaksOf struct {
	checkers.Checker
	servers bool
}

func (c leaksOf) Check(log *history.Log) outcome.Check {
	rest := *log
	rest.Facts = slices.DeleteFunc(slices.Clone(log.Facts), func(f history.Fact) bool {
		return (f.Kind == history.LeftOpen || f.Kind == history.Blocked) && (f.Client < 0) != c.servers
	})
	return c.Checker.Check(&rest)
}
