package client

import (
	"context"
	"time"

	"github.com/zoobreak/zoobreak/wire"
)

// The vocabulary of the service, under the names that programs use.
type (
	Path      = wire.Path
	Zxid      = wire.Zxid
	Stat      = wire.Stat
	ACL       = wire.ACL
	SessionID = wire.SessionID
	Identity  = wire.ClientInfo
)

// AnyVersion matches every version of a node. A version that was counted up to it (it is an
// int32 and wraps) matches every version too: CURATOR-688.
const AnyVersion int32 = -1

// Mode is the kind of node that a create makes.
type Mode uint8

// The modes. A sequential node gets ten digits at the end of its name: how often a child was
// created under its parent. An ephemeral one ends with the session that created it. A
// container ends some time after its last child; a node with a time to live, when nobody has
// changed it for so long.
const (
	Persistent Mode = iota
	PersistentSequential
	Ephemeral
	EphemeralSequential
	Container
	PersistentTTL
	PersistentSequentialTTL
)

var modeNames = [...]string{
	Persistent: "persistent", PersistentSequential: "persistent sequential", Ephemeral: "ephemeral", EphemeralSequential: "ephemeral sequential",
	Container: "container", PersistentTTL: "persistent ttl", PersistentSequentialTTL: "persistent sequential ttl",
}

func (m Mode) String() string { return named(modeNames[:], int(m)) }

// Client is a program's handle to the service.
//
// Every call takes the context first, and returns an *Error if it fails. An error says
// whether the call may have taken effect: errors.Is(err, ErrUnknownOutcome). One that does
// not say so is definite: nothing has changed, and nothing will. If ctx ends while a write is
// on its way, its outcome is unknown; the error is that of ctx as well.
//
// Calls of one client take effect in the order in which they were begun, and a read sees
// every write that was answered before it. Two clients may see different states at one
// moment; a read after Sync sees what was answered to anybody before.
//
// A call with W at the end of its name also leaves a watch, and what it returns and what the
// watch will tell are one instant: no change is lost between them. A call that fails leaves
// none.
//
// As all of a Runtime, a Client is for the tasks of one program.
type Client interface {
	// Runtime returns the world that the program runs in.
	Runtime() Runtime

	// Session returns the session that calls made now belong to. Whoever needs several calls
	// to be of one session asks for it before and after, or compares the owner of nodes
	// with it: a client may begin a new one when one has ended (Policy).
	Session() Session

	// Nonce returns a string that no other call returns, of no client, in no life of a program:
	// letters and digits, fit for a node's name. With it, what a call of unknown outcome has
	// made can be found again.
	Nonce() string

	// Create makes a node and returns its path, which in a sequential mode is not the one
	// given, and its Stat, whose Czxid orders it among all that happens.
	Create(ctx context.Context, path Path, data []byte, mode Mode, with ...CreateOption) (Path, Stat, error)

	// Delete removes a node without children, if it has the version.
	Delete(ctx context.Context, path Path, version int32) error

	// Set replaces a node's data, if it has the version.
	Set(ctx context.Context, path Path, data []byte, version int32) (Stat, error)

	// Get returns a node's data. GetW leaves a watch for its next change or its deletion.
	Get(ctx context.Context, path Path) ([]byte, Stat, error)
	GetW(ctx context.Context, path Path) ([]byte, Stat, Watch, error)

	// Exists returns a node's Stat, and whether there is one. ExistsW leaves a watch for its
	// creation, its next change or its deletion.
	Exists(ctx context.Context, path Path) (Stat, bool, error)
	ExistsW(ctx context.Context, path Path) (Stat, bool, Watch, error)

	// Children returns the names of a node's children, in no order. ChildrenW leaves a watch
	// for the next one that is created or deleted, or for the node's deletion.
	Children(ctx context.Context, path Path) ([]string, Stat, error)
	ChildrenW(ctx context.Context, path Path) ([]string, Stat, Watch, error)

	// ACL returns who may do what with a node; SetACL replaces that, if the list has the
	// version, which is Stat.Aversion.
	ACL(ctx context.Context, path Path) ([]ACL, Stat, error)
	SetACL(ctx context.Context, path Path, acl []ACL, version int32) (Stat, error)

	// Multi does all of the operations or none, at one instant. If one is refused, the error
	// is a *MultiError that says which.
	Multi(ctx context.Context, ops ...Op) ([]Result, error)

	// MultiRead reads at one instant. Each Result has an error of its own.
	MultiRead(ctx context.Context, ops ...Op) ([]Result, error)

	// Sync returns when this client sees everything that was answered to anybody before it
	// was called.
	Sync(ctx context.Context, path Path) error

	// AddWatch leaves a watch that stays: for a node and its children, or for all below. ZooKeeper 3.8 and our
	// servers keep one mode for a session at a path, the last: a watch of another kind there, also that of
	// a read, can make this one miss events (ZOOKEEPER-4466).
	AddWatch(ctx context.Context, path Path, mode WatchMode) (Watch, error)

	// Ephemerals returns the ephemeral nodes of this session below a path; Descendants
	// counts the nodes below one.
	Ephemerals(ctx context.Context, prefix Path) ([]Path, error)
	Descendants(ctx context.Context, path Path) (int, error)

	// AddAuth adds an identity to the session, as whom it acts from then on, also after a
	// reconnect. WhoAmI returns all of them.
	AddAuth(ctx context.Context, scheme string, auth []byte) error
	WhoAmI(ctx context.Context) ([]Identity, error)

	// Config returns the configuration of the ensemble as its servers write it; Reconfig
	// changes it.
	Config(ctx context.Context) ([]byte, Stat, error)
	ConfigW(ctx context.Context) ([]byte, Stat, Watch, error)
	Reconfig(ctx context.Context, change Reconfig) ([]byte, Stat, error)

	// Close ends the session: its ephemeral nodes are deleted now. Without it they stay until
	// the session times out.
	Close(ctx context.Context) error
}

// Reconfig says how to change an ensemble: servers that join and ids that leave, or, instead
// of both, all servers that shall be members. FromVersion is the Stat.Mzxid of the
// configuration that the change is meant for; a negative one is any.
type Reconfig struct {
	Joining, Leaving, Members string
	FromVersion               int64
}

// CreateOption says more about a node to be created.
type CreateOption func(*Op)

// WithACL says who may do what with the node. Without it, everybody may do everything.
func WithACL(acl []ACL) CreateOption { return func(o *Op) { o.ACL = acl } }

// WithTTL is the time to live of a node whose mode has one.
func WithTTL(d time.Duration) CreateOption { return func(o *Op) { o.TTL = d } }
