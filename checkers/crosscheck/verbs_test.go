package crosscheck_test

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// call is what a verb needs.
type call struct {
	client.Client
	ctx  context.Context
	path wire.Path
	data []byte
}

// verbs do not look at their answers: the judges do.
var verbs = map[string]func(call){
	"create":    func(c call) { c.Create(c.ctx, c.path, c.data, client.Persistent) },
	"ephemeral": func(c call) { c.Create(c.ctx, c.path, c.data, client.Ephemeral) },
	"container": func(c call) { c.Create(c.ctx, c.path, c.data, client.Container) },
	"number":    func(c call) { c.Create(c.ctx, c.path, c.data, client.PersistentSequential) },
	"queue":     func(c call) { c.Create(c.ctx, c.path, c.data, client.EphemeralSequential) },
	"set":       func(c call) { c.Set(c.ctx, c.path, c.data, -1) },
	"first":     func(c call) { c.Set(c.ctx, c.path, c.data, 0) },
	"delete":    func(c call) { c.Delete(c.ctx, c.path, -1) },
	"setacl":    func(c call) { c.SetACL(c.ctx, c.path, []client.ACL{{Perms: 31, Scheme: "world", ID: "anyone"}}, -1) },
	"multi":     func(c call) { c.Multi(c.ctx, client.Create(c.path, c.data, client.Ephemeral)) },
	"check":     func(c call) { c.Multi(c.ctx, client.Check(c.path, -1)) },
	"renew": func(c call) {
		c.Multi(c.ctx, client.Delete(c.path, -1), client.Create(c.path, c.data, client.Persistent))
	},
	"get":      func(c call) { c.Get(c.ctx, c.path) },
	"exists":   func(c call) { c.Exists(c.ctx, c.path) },
	"children": func(c call) { c.Children(c.ctx, c.path) },
	"close":    func(c call) { c.Close(c.ctx) },

	"ttl":         func(c call) { c.Create(c.ctx, c.path, c.data, client.PersistentTTL, shortLived) },
	"ttlnumber":   func(c call) { c.Create(c.ctx, c.path, c.data, client.PersistentSequentialTTL, shortLived) },
	"blank":       func(c call) { c.Create(c.ctx, c.path, nil, client.Persistent) },
	"empty":       func(c call) { c.Set(c.ctx, c.path, []byte{}, -1) },
	"second":      func(c call) { c.Set(c.ctx, c.path, c.data, 1) },
	"unused":      func(c call) { c.Delete(c.ctx, c.path, 0) },
	"guarded":     func(c call) { c.Create(c.ctx, c.path, c.data, client.Persistent, client.WithACL(readOnly)) },
	"freeze":      func(c call) { c.SetACL(c.ctx, c.path, readOnly, 0) },
	"hide":        func(c call) { c.SetACL(c.ctx, c.path, writeOnly, -1) },
	"acl":         func(c call) { c.ACL(c.ctx, c.path) },
	"nothing":     func(c call) { c.Multi(c.ctx) },
	"multiread":   func(c call) { c.MultiRead(c.ctx, client.Get(c.path), client.Children(c.path)) },
	"sync":        func(c call) { c.Sync(c.ctx, c.path) },
	"ephemerals":  func(c call) { c.Ephemerals(c.ctx, c.path) },
	"descendants": func(c call) { c.Descendants(c.ctx, c.path) },

	"getw":      func(c call) { _, _, w, err := c.GetW(c.ctx, c.path); c.listen(w, err) },
	"existsw":   func(c call) { _, _, w, err := c.ExistsW(c.ctx, c.path); c.listen(w, err) },
	"childrenw": func(c call) { _, _, w, err := c.ChildrenW(c.ctx, c.path); c.listen(w, err) },
	"watch":     func(c call) { c.listen(c.AddWatch(c.ctx, c.path, client.WatchNode)) },
	"watchall":  func(c call) { c.listen(c.AddWatch(c.ctx, c.path, client.WatchRecursive)) },
	"unwatch": func(c call) {
		if _, _, w, err := c.ExistsW(c.ctx, c.path); err == nil {
			w.Remove(c.ctx)
		}
	},
}

var (
	shortLived = client.WithTTL(2 * time.Second)
	readOnly   = []client.ACL{{Perms: 17, Scheme: "world", ID: "anyone"}}
	writeOnly  = []client.ACL{{Perms: 30, Scheme: "world", ID: "anyone"}}
)

// parts are the verbs within a multi.
var parts = map[string]client.Op{
	"create":    client.Create("", nil, client.Persistent),
	"ephemeral": client.Create("", nil, client.Ephemeral),
	"container": client.Create("", nil, client.Container),
	"number":    client.Create("", nil, client.PersistentSequential),
	"queue":     client.Create("", nil, client.EphemeralSequential),
	"ttl":       client.Create("", nil, client.PersistentTTL, shortLived),
	"set":       client.Set("", nil, -1),
	"first":     client.Set("", nil, 0),
	"delete":    client.Delete("", -1),
	"check":     client.Check("", 0),
}

// listen waits for all that a watch tells within some time, while the story goes on.
func (c call) listen(w client.Watch, err error) {
	c.Runtime().Spawn("listen", func() {
		ctx, cancel := c.Runtime().WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		for err == nil {
			_, err = w.Wait(ctx)
		}
	})
}

func (c call) do(verb string) {
	if verbs[verb] != nil {
		verbs[verb](c)
		return
	}
	var ops []client.Op
	for i, path := range strings.Split(string(c.path), ",") {
		op := parts[strings.Split(verb, "+")[i+1]]
		op.Path, op.Data = wire.Path(path), fmt.Appendf(nil, "%s.%d", c.data, i)
		ops = append(ops, op)
	}
	c.Multi(c.ctx, ops...)
}

func act(p *workloads.Process) {
	for op, ok := p.Next(context.Background()); ok; op, ok = p.Next(context.Background()) {
		words := append(strings.Fields(op.Value), "") // data, client, verb, path, fate
		limit := time.Duration(op.For)
		do := func() {
			ctx, cancel := p.WithTimeout(context.Background(), limit)
			defer cancel()
			call{p.Client, ctx, wire.Path(strings.ReplaceAll(words[3], "_", " ")), []byte(words[0])}.do(words[2])
		}
		if words[4] == "and" {
			p.Spawn("call", do)
		} else {
			do()
		}
	}
	p.Sleep(context.Background(), 10*time.Second) // for its tasks
}
