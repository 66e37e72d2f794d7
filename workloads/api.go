package workloads

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// API is a program that calls every method of client.Client, each operation in a task of its own. Like Calls, it promises
// nothing: the client's contract is what is checked.
func API() *Program {
	return &Program{Verbs: sorting.Keys(methods), Run: func(p *Process) {
		u := &caller{p, p.Client}
		var begun []client.Task
		for op, ok := p.Next(context.Background()); ok; op, ok = p.Next(context.Background()) {
			begun = append(begun, p.Spawn(op.Do, func() {
				ctx, cancel := p.Within(op.Within, op.Cancel)
				defer cancel()
				c := u.c
				if op.Do != "api.stale" {
					c = u.client()
				}
				methods[op.Do](use{ctx, p, c, op, []byte("v" + op.Value)})
			}))
		}
		for _, t := range begun {
			t.Wait(context.Background()) // an error is the end of the program
		}
	}}
}

// use is one operation in progress.
type use struct {
	ctx context.Context
	p   *Process
	client.Client
	op   Op
	data []byte
}

// Super is the user whom no ACL restricts, in the scenarios that have one.
const Super = "super:test"

// secret is the node with an ACL. Nothing watches it: whether a notification is allowed while a credential is on its way is open.
const secret = "/secret"

// methods has what each verb does. The results are in the history.
var methods = map[string]func(u use){
	"api.create":               func(u use) { u.Create(u.ctx, u.op.Path, u.data, client.Persistent) },
	"api.sequential":           func(u use) { u.Create(u.ctx, u.op.Path+"/", u.data, client.PersistentSequential) },
	"api.ephemeral":            func(u use) { u.Create(u.ctx, u.op.Path, u.data, client.Ephemeral) },
	"api.ephemeral-sequential": func(u use) { u.Create(u.ctx, u.op.Path, u.data, client.EphemeralSequential) },
	"api.container":            func(u use) { u.Create(u.ctx, u.op.Path, u.data, client.Container) },
	"api.ttl":                  func(u use) { u.Create(u.ctx, u.op.Path, u.data, client.PersistentTTL, client.WithTTL(u.span())) },
	"api.sequential-ttl": func(u use) {
		u.Create(u.ctx, u.op.Path, u.data, client.PersistentSequentialTTL, client.WithTTL(u.span()))
	},
	"api.set":         func(u use) { u.Set(u.ctx, u.op.Path, u.data, u.version()) },
	"api.delete":      func(u use) { u.Delete(u.ctx, u.op.Path, u.version()) },
	"api.multi":       use.multi,
	"api.multiread":   func(u use) { u.MultiRead(u.ctx, client.Get(u.op.Path), client.Children(u.op.Path), client.Get(secret)) },
	"api.get":         func(u use) { u.Get(u.ctx, u.op.Path) },
	"api.exists":      func(u use) { u.Exists(u.ctx, u.op.Path) },
	"api.children":    func(u use) { u.Children(u.ctx, u.op.Path) },
	"api.sync":        func(u use) { u.Sync(u.ctx, u.op.Path) },
	"api.ephemerals":  func(u use) { u.Ephemerals(u.ctx, u.op.Path) },
	"api.descendants": func(u use) { u.Descendants(u.ctx, u.op.Path) },
	"api.getw":        func(u use) { _, _, w, _ := u.GetW(u.ctx, u.op.Path); u.follow(w) },
	"api.existsw":     func(u use) { _, _, w, _ := u.ExistsW(u.ctx, u.op.Path); u.follow(w) },
	"api.childrenw":   func(u use) { _, _, w, _ := u.ChildrenW(u.ctx, u.op.Path); u.follow(w) },
	"api.watch":       func(u use) { w, _ := u.AddWatch(u.ctx, u.op.Path, client.WatchNode); u.follow(w) },
	"api.watch-all":   func(u use) { w, _ := u.AddWatch(u.ctx, u.op.Path, client.WatchRecursive); u.follow(w) },
	"api.watch-many":  use.watchMany,
	"api.auth":        func(u use) { u.AddAuth(u.ctx, "digest", []byte(rng.Pick(u.key(), Alice, Bob))) },
	"api.bad-auth":    func(u use) { u.AddAuth(u.ctx, "unknown", u.data) },
	"api.whoami":      func(u use) { u.WhoAmI(u.ctx) },
	"api.protect":     use.protect,
	"api.secret":      func(u use) { u.ACL(u.ctx, secret); u.Set(u.ctx, secret, u.data, client.AnyVersion) },
	"api.config":      func(u use) { u.Config(u.ctx) },
	"api.configw":     func(u use) { _, _, w, _ := u.ConfigW(u.ctx); u.follow(w) },
	"api.reconfig":    use.reconfig,
	"api.invalid":     use.invalid,
	"api.close":       func(u use) { u.Close(u.ctx); u.Get(u.ctx, u.op.Path) },
	"api.stale":       func(u use) { u.Set(u.ctx, u.op.Path, u.data, client.AnyVersion) }, // on a client that may have ended
}

// key makes the small choices of an operation depend on its value alone, so that shrinking a plan does not change them.
func (u use) key() rng.Key { return rng.New(0).Of(u.op.Value) }

func (u use) span() time.Duration { return max(time.Duration(u.op.For), time.Millisecond) }

func (u use) version() int32 {
	return rng.Pick(u.key().Of("version"), client.AnyVersion, client.AnyVersion, 0, 1)
}

// follow takes the events of a watch for a while. Then it removes the watch, or leaves it set.
func (u use) follow(w client.Watch) {
	if w == nil {
		return
	}
	if u.key().Of("late").Chance(1, 4) { // events queue up
		u.p.Sleep(context.Background(), u.span()/2)
	}
	ctx, cancel := u.p.Within(clock.Span(u.span()), false)
	defer cancel()
	drain := func() {
		for _, err := w.Wait(ctx); err == nil; {
			_, err = w.Wait(ctx)
		}
	}
	if drain(); u.key().Of("remove").Chance(3, 4) {
		limited, cancel := u.p.Within(clock.Span(removeTime), false)
		defer cancel()
		w.Remove(limited)
		drain()
	}
}

// watchMany leaves dozens of watches set: fewer or more than fit in the smallest packet.
func (u use) watchMany() {
	for op, n := u.op, 1+u.key().Of("sets").Below(4); n > 0; n-- {
		await(u.ctx, u.Client, op)
		op.Path += "-"
	}
}

func (u use) multi() {
	all := []client.Op{
		client.Check(u.op.Path, u.version()), client.Set(u.op.Path, u.data, client.AnyVersion), client.Delete(u.op.Path, client.AnyVersion),
		client.Create(u.op.Path, u.data, client.Persistent), client.Create(u.op.Path+"/x", u.data, client.EphemeralSequential),
		client.Create(u.op.Path, u.data, client.Container), client.Create(u.op.Path, u.data, client.PersistentTTL, client.WithTTL(u.span())),
	}
	var ops []client.Op
	for i := range 1 + u.key().Of("parts").Below(3) {
		ops = append(ops, rng.Pick(u.key().Int(i), all...))
	}
	u.Multi(u.ctx, ops...)
}

func (u use) protect() {
	acl := lists[rng.Pick(u.key().Of("acl"), "auth", "alice", "bob", "shared", "read", "")]
	if _, _, err := u.Create(u.ctx, secret, u.data, client.Persistent, client.WithACL(acl)); err != nil && u.key().Of("delete").Chance(1, 2) {
		u.Delete(u.ctx, secret, client.AnyVersion)
	} else if err != nil {
		u.SetACL(u.ctx, secret, acl, u.version())
	}
}

// reconfig asks for changes that leave the members as they are.
func (u use) reconfig() {
	first, _ := members([]string{"1"})
	all, _ := members([]string{"1", "2", "3"})
	u.AddAuth(u.ctx, "digest", []byte(Super))
	u.Reconfig(u.ctx, rng.Pick(u.key(),
		client.Reconfig{Joining: first, FromVersion: -1}, client.Reconfig{Members: all, FromVersion: -1},
		client.Reconfig{Leaving: "9", FromVersion: -1}, client.Reconfig{Joining: first, FromVersion: 7}))
}

// invalid makes calls that the client must refuse by itself.
func (u use) invalid() {
	bad := u.op.Path + "/"
	u.Create(u.ctx, bad, u.data, client.Persistent)
	u.Create(u.ctx, u.op.Path, u.data, client.PersistentTTL)
	u.Create(u.ctx, u.op.Path, u.data, client.Persistent, client.WithTTL(time.Second))
	u.Get(u.ctx, bad)
	u.ExistsW(u.ctx, bad)
	u.Multi(u.ctx, client.Delete(bad, client.AnyVersion))
	u.Multi(u.ctx, client.Get(u.op.Path))
	u.MultiRead(u.ctx, client.Check(u.op.Path, client.AnyVersion))
}

// DrawAPI draws the operations of all clients of API, swarm-style: each plan has about half of the verbs, with its own weights,
// and its own share of deadlines.
func DrawAPI(key rng.Key, clients int, over time.Duration) (ops []Op) {
	verbs := []string{"api.create", "api.create", "api.set", "api.delete"}
	for _, verb := range sorting.Keys(methods) {
		if k := key.Of(verb); k.Chance(1, 2) {
			verbs = append(verbs, slices.Repeat([]string{verb}, weight(k, verb))...)
		}
	}
	paths := []wire.Path{"/a", "/a", "/a/x", "/a/x/y", "/ab", "/b"}[:2+key.Of("paths").Below(5)]
	count, hurried, bursts := rng.Pick(key.Of("count"), 12, 40, 80), rng.Pick[uint64](key.Of("hurried"), 0, 1, 4), rng.Pick(key.Of("bursts"), 1, 4, 8)
	for c := 1; c <= clients; c++ {
		for i := range count {
			k := key.Int(uint64(c)).Int(uint64(i))
			op := Op{
				Client: c, At: wholeMillis(int64(over)*int64(i-i%bursts)/int64(count) + int64(i%bursts)*1e6), Do: rng.Pick(k.Of("verb"), verbs...), Path: rng.Pick(k.Of("path"), paths...),
				Value: fmt.Sprintf("%d.%d", c, i), For: AnyOrder(k.Of("for"), 4*time.Millisecond, 4*time.Second), Cancel: k.Of("cancel").Chance(1, 3),
			}
			if k.Of("hurried").Chance(hurried, 8) {
				op.Within = AnyOrder(k.Of("within"), time.Millisecond, 2*time.Second)
			}
			ops = append(ops, op)
		}
	}
	return ops
}

// weight keeps rare the verbs that end a connection or cost many requests.
func weight(key rng.Key, verb string) int {
	if slices.Contains([]string{"api.close", "api.bad-auth", "api.watch-many", "api.invalid", "api.reconfig"}, verb) {
		return 1
	}
	return 1 << key.Of("weight").Below(4)
}
