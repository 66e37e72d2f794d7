package workload

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/examples/etcd/guarantees"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
)

// The operations that no checker reads. The others have the names of package guarantees.
const (
	defragment = "defragment"
	slowWatch  = "slow-watch" // Copies watches on one stream, which the client reads late and slowly
	replace    = "replace"    // removes a member, and adds a new one on its server
)

// args are the arguments of an operation in a plan. They name no value, lease or absolute revision, so that an
// operation keeps its meaning when shrinking removes others.
type args struct {
	Server int    `json:"server,omitempty"` // to which the request goes; 0 is any
	Key    string `json:"key,omitempty"`    // "" is all keys
	Other  string `json:"delete,omitempty"` // txn
	// The operation's revision is Offset from a Base. Without a Base it has none.
	Base         base  `json:"base,omitempty"`
	Offset       int64 `json:"offset,omitempty"`
	Serializable bool  `json:"serializable,omitempty"`
	Leased       bool  `json:"leased,omitempty"`  // the key gets the latest lease
	Padding      int   `json:"padding,omitempty"` // bytes that are added to the value
	TTL          int64 `json:"ttl,omitempty"`
	Copies       int   `json:"copies,omitempty"`
	Learner      bool  `json:"learner,omitempty"` // the new member is a learner first
}

// base is a revision that is known only during a run.
type base string

const (
	latest    base = "latest"    // the highest that any client has seen
	compacted base = "compacted" // that of the latest compaction
)

// operation is an operation of a plan, decoded.
type operation struct {
	workloads.Op
	args
}

var handlers = map[string]func(*client, operation){
	guarantees.Put: (*client).kv, guarantees.Get: (*client).kv, guarantees.Range: (*client).kv,
	guarantees.Delete: (*client).kv, guarantees.Txn: (*client).kv,
	guarantees.Grant: (*client).grant, guarantees.Revoke: (*client).revoke,
	guarantees.Watch: (*client).watchFor, guarantees.Progress: (*client).requestProgress, slowWatch: (*client).watchSlowly,
	guarantees.Compact: (*client).compact, defragment: (*client).defragment, guarantees.Hash: (*client).compareHashes,
	guarantees.Snapshot: (*client).snapshot, replace: (*client).replace,
}

// operations returns what plans may ask of a cluster of so many members.
func operations(members int) (all []scenarios.Operation) {
	for _, name := range slices.Sorted(maps.Keys(handlers)) {
		all = append(all, scenarios.Operation{Name: name, Validate: func(op workloads.Op) error {
			_, err := decode(op, members)
			return err
		}})
	}
	return all
}

func decode(op workloads.Op, members int) (o operation, err error) {
	o.Op = op
	d := json.NewDecoder(strings.NewReader(string(op.Args)))
	if d.DisallowUnknownFields(); op.Args != "" {
		err = d.Decode(&o.args)
	}
	switch {
	case err != nil:
		return o, fmt.Errorf("args: %w", err)
	case o.Server < 0 || o.Server > members, o.Server == 0 && (op.Do == defragment || op.Do == guarantees.Snapshot || op.Do == replace):
		return o, fmt.Errorf("server is %d; the cluster has servers 1 to %d", o.Server, members)
	case op.Do == replace && members == 1:
		return o, fmt.Errorf("the only member cannot be replaced")
	case o.Base != "" && o.Base != latest && o.Base != compacted:
		return o, fmt.Errorf("base is %q; it must be %s or %s", o.Base, latest, compacted)
	case o.Padding < 0:
		return o, fmt.Errorf("padding is %d; it must not be negative", o.Padding)
	case o.Key == "" && (op.Do == guarantees.Put || op.Do == guarantees.Txn):
		return o, fmt.Errorf("it needs a key")
	case op.Do == guarantees.Txn && (o.Other == "" || o.Other == o.Key):
		return o, fmt.Errorf("delete must be another key than %q", o.Key)
	}
	return o, nil
}
