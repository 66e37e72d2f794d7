package guarantees

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

const (
	linearizableRule = "etcd-linearizable"
	durableRule      = "etcd-durable"
	readsRule        = "etcd-reads"
	watchRule        = "etcd-watch"
	hashesRule       = "etcd-hashes"
	bootstrapRule    = "etcd-bootstrap"

	memberStopped = "member stopped"
)

// Checker returns the checker of all rules. It is one checker, so that the history is decoded once.
func Checker() checkers.Checker {
	const name = "etcd"
	rule := func(id, quote string) checkers.Rule {
		return checkers.Rule{ID: id, Checker: name, Class: outcome.Bug, Severity: checkers.Safety, Threat: memberStopped, Quote: quote}
	}
	return checkers.New(name, []checkers.Rule{
		rule(durableRule, "A write that was acknowledged is never lost."),
		rule(linearizableRule, "Each operation takes effect at one instant between its call and its return, and each change gets the next revision."),
		rule(readsRule, "A serializable read, or a read at an old revision, returns the keys as they were at its revision."),
		rule(watchRule, "A watch delivers all events from its start revision, once, in order, whole revisions at a time, and before any progress notification that covers them."),
		rule(hashesRule, "Members have the same hash of the same revisions, and a snapshot matches its checksum."),
		rule(bootstrapRule, "A new cluster forms, also if its members crash during their first start."),
	}, func(e *checkers.Evidence, r *checkers.Result) {
		x, err := decode(e, r)
		if err != nil {
			r.Undecided(err.Error())
			return
		}
		r.Examined(len(x.calls))
		x.checkDurable()
		x.checkLinearizable()
		x.checkReads()
		x.checkWatches()
		x.checkHashes()
		x.checkBootstrap()
	})
}

// run is a decoded history.
type run struct {
	*checkers.Result
	calls      []*call // in the order of their calls
	changes    changelog
	fastClocks bool // some clock ran fast, so leases may have expired early
}

func decode(e *checkers.Evidence, r *checkers.Result) (*run, error) {
	x := &run{Result: r}
	for i := range e.Ops {
		if e.Ops[i].Kind != history.Operation {
			continue
		}
		c := &call{Op: &e.Ops[i]}
		err := c.Args.Decode(&c.in)
		if err == nil && c.ok() {
			err = c.Result.Decode(&c.out)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", c, err)
		}
		x.calls = append(x.calls, c)
	}
	for i := range e.Facts {
		f := &e.Facts[i]
		if f.Kind == history.Stopped {
			r.Threat(memberStopped, 1)
		}
		x.fastClocks = x.fastClocks || f.Fault != nil && f.Fault.Percent > 100
	}
	x.changes = newChangelog(x.calls)
	return x, nil
}

// report adds a finding whose evidence is the calls among the arguments.
func (x *run) report(rule, shape, format string, args ...any) {
	var evidence []uint64
	for _, arg := range args {
		if c, ok := arg.(*call); ok {
			evidence = append(evidence, c.Call)
		}
	}
	x.Find(rule, shape, outcome.Bug, evidence, format, args...)
}

// call is a decoded operation.
type call struct {
	*history.Op
	in  Request
	out Response
}

func (c *call) ok() bool { return c.Status == history.OK }

func (c *call) is(names ...string) bool { return slices.Contains(names, c.Name) }

// linearizable reports whether the operation must see all that returned before it.
func (c *call) linearizable() bool {
	return c.is(Put, Delete, Txn, Revoke) || c.is(Get, Range) && !c.in.Serializable
}

// String is like: client A's put k1=v7 (server 2, at 3.2s).
func (c *call) String() string {
	words := []string{history.ClientName(c.Client) + "'s", c.Name}
	if c.in.Value != "" {
		words = append(words, c.in.Key+"="+c.in.Value)
	} else if c.in.Key != "" {
		words = append(words, "of "+c.in.Key)
	}
	if c.Name == Watch {
		words = append(words, fmt.Sprint("from revision ", c.in.Revision))
	}
	if c.out.Server != 0 {
		return fmt.Sprintf("%s (server %d, at %s)", strings.Join(words, " "), c.out.Server, c.CallAt)
	}
	return fmt.Sprintf("%s (at %s)", strings.Join(words, " "), c.CallAt)
}
