package history

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// UnsyncedLost is the fact that a power loss has undone requests on the disk of a guest. Fact.Disk lists them.
const UnsyncedLost FactKind = "disk.lost"

// Disk is the detail of a fact about the disk of a guest.
type Disk struct {
	Lost   []DiskLoss  `json:"lost,omitempty"`   // UnsyncedLost: data in the order of paths, then names; at most MaxLosses
	More   int         `json:"more,omitempty"`   // UnsyncedLost: how many further ones are left out
	Damage *DiskDamage `json:"damage,omitempty"` // Damaged by BitRot, unless no file had data
}

// MaxLosses is how many losses one fact lists.
const MaxLosses = 100

// DiskOp is a kind of request on the disk of a guest.
type DiskOp string

// The requests.
const (
	DiskRead     DiskOp = "read"     // the range of all reads of one file, at the start of an incarnation
	DiskWrite    DiskOp = "write"    // Length bytes at Offset
	DiskStore    DiskOp = "store"    // the same through a mapping; At is when it was noticed, and Site is the call of mmap
	DiskTruncate DiskOp = "truncate" // to Length bytes
	DiskAllocate DiskOp = "allocate" // fallocate of Length bytes at Offset
	DiskSync     DiskOp = "sync"     // of a file or directory; if Length is set, of that range only
	DiskSyncAll  DiskOp = "sync-all" // of the whole disk
	DiskCreate   DiskOp = "create"
	DiskMkdir    DiskOp = "mkdir"
	DiskSymlink  DiskOp = "symlink" // Path points to To
	DiskLink     DiskOp = "link"    // Path gets the further name To
	DiskRename   DiskOp = "rename"  // of Path to To
	DiskRemove   DiskOp = "remove"
	DiskChmod    DiskOp = "chmod"
	DiskSetTimes DiskOp = "set-times"
)

// DiskEvent is one request that changed or synced the disk of a guest, that a fault made fail, or a DiskRead.
// Paths are relative to the root of the disk, which is ".".
type DiskEvent struct {
	At     clock.Instant `json:"at"`
	Client int           `json:"client,omitempty"` // as Op.Client, in Log.Disk only
	Op     DiskOp        `json:"op"`
	Path   string        `json:"path,omitempty"`
	To     string        `json:"to,omitempty"`
	Offset int64         `json:"offset,omitempty"`
	Length int64         `json:"length,omitempty"`
	Took   time.Duration `json:"took,omitempty"`  // of a sync; 0 if the process was killed before it finished
	Error  string        `json:"error,omitempty"` // for display only
	Site   *Site         `json:"site,omitempty"`  // the program's call; nil for a real process, and in a run that keeps no history
}

// DiskLoss is unsynced requests that a power loss undid. Requests of one kind, file and call site are
// merged: the event is the first of them, and its range spans all that was lost.
type DiskLoss struct {
	DiskEvent
	Requests int  `json:"requests"`
	Torn     bool `json:"torn,omitempty"`  // part of one of the writes survived
	Zeros    bool `json:"zeros,omitempty"` // the file has zeros in place of some of the lost data
}

// DamageKind is what the fault rot did to a file.
type DamageKind string

// The kinds of damage.
const (
	BitFlipped DamageKind = "bit-flip"
	Zeroed     DamageKind = "zeroed"
	CutShort   DamageKind = "truncated"
)

// DiskDamage is the Length bytes at Offset that the fault rot changed in a file, or cut off it.
type DiskDamage struct {
	Kind   DamageKind `json:"kind"`
	Path   string     `json:"path"`
	Offset int64      `json:"offset"`
	Length int64      `json:"length"`
}
