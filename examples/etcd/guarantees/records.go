package guarantees

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
)

// The names of recorded operations. Their arguments are a Request, and their result is a Response.
const (
	Put    = "put"    // Key, Value, Lease
	Get    = "get"    // Key
	Range  = "range"  // all keys
	Delete = "delete" // Key
	Txn    = "txn"    // if Key has ModRevision, put Value at Key and delete Other; else get Key
	Revoke = "revoke" // Lease
	Watch  = "watch"  // one response on the watch WatchID, which began at revision From
	Hash   = "hash"   // the hash of Member's keys up to Revision
)

// Request holds the arguments of an operation.
type Request struct {
	Key         string `json:"key,omitempty"`
	Value       string `json:"value,omitempty"`
	Lease       int64  `json:"lease,omitempty,string"`
	ModRevision int64  `json:"if_mod,omitempty"`
	Other       string `json:"delete,omitempty"`
	WatchID     int    `json:"watch,omitempty"`
	From        int64  `json:"from,omitempty"`
	Member      string `json:"member,omitempty"`
}

// Response holds the result of an operation.
type Response struct {
	Revision  int64      `json:"revision"`
	KVs       []KeyValue `json:"kvs,omitempty"`       // what was read
	Succeeded bool       `json:"succeeded,omitempty"` // Txn
	// Events are what a watch delivered, or what a Put, Delete or Txn changed according to its response.
	// A watch response without events is a progress notification.
	Events    []Event `json:"events,omitempty"`
	Hash      uint32  `json:"hash,omitempty"`
	Compacted int64   `json:"compacted,omitempty"` // Hash: the revision at which the hashed history begins
}

// KeyValue is a stored key.
type KeyValue struct {
	Key     string `json:"key"`
	Value   string `json:"value"`
	Create  int64  `json:"create"`
	Mod     int64  `json:"mod"`
	Version int64  `json:"version"`
	Lease   int64  `json:"lease,omitempty,string"`
}

// Event is a change of one key.
type Event struct {
	Revision int64  `json:"revision"`
	Key      string `json:"key"`
	Value    string `json:"value,omitempty"`
	Deleted  bool   `json:"deleted,omitempty"`
}

// Checkers returns all checkers of this package.
func Checkers() []checkers.Checker {
	return []checkers.Checker{Linearizable(), Durable(), Watches(), Hashes()}
}

// call is a decoded operation.
type call struct {
	*history.Op
	in  Request
	out Response
}

func (c call) ok() bool { return c.Status == history.OK }

func (c call) String() string {
	return fmt.Sprintf("%s %s of %s at %s", c.Name, c.Args, history.ClientName(c.Client), c.CallAt)
}

// checker returns a checker of one rule, which examines the operations with the given names.
func checker(rule checkers.Rule, examine func([]call, *checkers.Result), names ...string) checkers.Checker {
	return checkers.New(rule.Checker, []checkers.Rule{rule}, func(e *checkers.Evidence, r *checkers.Result) {
		var calls []call
		for i := range e.Ops {
			c := call{Op: &e.Ops[i]}
			if c.Kind != history.Operation || c.Status == history.Fail || !slices.Contains(names, c.Name) {
				continue
			}
			err := c.Args.Decode(&c.in)
			if err == nil {
				err = c.Result.Decode(&c.out)
			}
			if err != nil {
				r.Undecided(fmt.Sprintf("%s: %v", c, err))
				return
			}
			calls = append(calls, c)
		}
		for _, f := range e.Facts {
			if f.Kind == history.Stopped {
				r.Threat(memberStopped, 1)
			}
		}
		examine(calls, r)
	})
}

const memberStopped = "member stopped"

// byRevision splits events into runs of one revision, each sorted by key.
func byRevision(events []Event) (runs [][]Event) {
	for i, e := range events {
		if i == 0 || e.Revision != events[i-1].Revision {
			runs = append(runs, nil)
		}
		runs[len(runs)-1] = append(runs[len(runs)-1], e)
	}
	for _, run := range runs {
		slices.SortFunc(run, func(a, b Event) int { return strings.Compare(a.Key, b.Key) })
	}
	return runs
}

func sameEvents(a, b []Event) bool {
	return slices.EqualFunc(byRevision(a), byRevision(b), slices.Equal)
}
