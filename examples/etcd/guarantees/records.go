package guarantees

import "github.com/zoobreak/zoobreak/clock"

// The names of recorded operations. Their arguments are a Request, and their result is a Response.
const (
	Put    = "put"    // Key, Value, Lease
	Get    = "get"    // Key; optionally Revision or Serializable
	Range  = "range"  // Get for all keys
	Delete = "delete" // Key, or without one all keys
	// Txn: if Key was last modified at IfMod, put Value at Key, delete Other, and read Key at Revision if that is set.
	// Otherwise read Key.
	Txn      = "txn"
	Grant    = "grant"    // TTL
	Revoke   = "revoke"   // Lease
	Compact  = "compact"  // Revision
	Watch    = "watch"    // one response on the watch WatchID of Key, or of all keys, which began at Revision
	Progress = "progress" // a request for a progress notification on the client's watches
	Hash     = "hash"     // the hash of a member's keys up to Revision
	Snapshot = "snapshot" // a download of a member's database
	Blank    = "blank"    // the observation that all members run, and none has committed an entry
)

// Request holds the arguments of an operation.
type Request struct {
	Key          string `json:"key,omitempty"`
	Value        string `json:"value,omitempty"`
	Lease        int64  `json:"lease,omitempty,string"`
	TTL          int64  `json:"ttl,omitempty"` // in seconds
	IfMod        int64  `json:"if_mod,omitempty"`
	Other        string `json:"delete,omitempty"`
	Revision     int64  `json:"revision,omitempty"`
	Serializable bool   `json:"serializable,omitempty"`
	WatchID      int    `json:"watch,omitempty"`
	// Current says that the watch asked for no revision. Revision is then the one after that at which etcd confirmed
	// it, and the watch may begin earlier.
	Current bool       `json:"current,omitempty"`
	Opened  clock.Span `json:"opened,omitempty"` // when the client asked for the watch
	Server  int        `json:"server,omitempty"` // of a maintenance operation or a member change
}

// Response holds the result of an operation.
type Response struct {
	Revision  int64      `json:"revision,omitempty"`
	Server    int        `json:"server,omitempty"`    // that answered
	KVs       []KeyValue `json:"kvs,omitempty"`       // what was read
	Succeeded bool       `json:"succeeded,omitempty"` // Txn
	// Events are what a watch delivered, or what a Put, Delete or Txn changed according to its response.
	// A watch response with neither Events nor Compacted is a progress notification.
	Events []Event `json:"events,omitempty"`
	Lease  int64   `json:"lease,omitempty,string"` // Grant
	Hash   uint32  `json:"hash,omitempty"`
	// Compacted is the revision at which the member's history begins. In a watch response it ends the watch.
	Compacted int64 `json:"compacted,omitempty"`
	Corrupt   bool  `json:"corrupt,omitempty"` // Snapshot: the data does not match its checksum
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

// FirstChange is the revision of a cluster's first write.
const FirstChange = 2
