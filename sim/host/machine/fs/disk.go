package fs

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// Mode is the file system that a Disk models.
type Mode uint8

// The modes.
const (
	// Strict promises only what POSIX does. A sync of a file does not persist its name, unsynced changes
	// of names survive in any order, and a size may survive without its data.
	Strict Mode = iota
	// Ext4 is ext4 with its default options. Changes of names and truncations survive in order, and a sync commits
	// them as far as its Scope needs. A size may survive without its data, but a file's data is durable before a rename
	// by which it replaces another. Any sync makes earlier writes under O_DIRECT durable.
	Ext4
	// Volatile is tmpfs. Syncs take no time, and a power loss leaves nothing.
	Volatile
)

// Config says what kind of disk it is.
type Config struct {
	Mode             Mode
	MinSync, MaxSync time.Duration // bound the time that a sync takes
	Sector           int           // bytes written atomically, a divisor of 4096; 0 means 512
	Key              rng.Key       // chooses the order of directory entries
}

// Disk is one file system of a host. It outlives incarnations, each of which has a Mount.
// Nothing in this package is safe for concurrent use.
type Disk struct {
	config  Config
	rules   engine.Rules
	root    *node // to which the paths of events and of the simulator are relative
	top     *node // of the tree: the root, unless Overlay has given that a home
	inodes  uint64
	journal journal
	device  deviceCache
	faults  []*imposed
	mount   *Mount   // nil between incarnations
	mounts  []*Mount // that one, and those of other hosts
	trace   *trace   // nil unless events are kept
	rotted  bool     // Rot has damaged a file since the disk was empty
	temp    *Disk    // nil until it is used

	onlyZeroTails bool // see LimitZerosToTails
	powerLosses   int
	renames       []renamed

	lower        Lower  // nil unless it is a layer
	origin, home string // see Overlay
}

// New returns an empty disk.
func New(c Config) *Disk {
	if c.Sector == 0 {
		c.Sector = 512
	}
	d := &Disk{config: c}
	d.format()
	return d
}

// SetRules makes the disk behave as in a plan's engine. It must be called before the disk has files.
func (d *Disk) SetRules(r engine.Rules) { d.rules = r }

// Temp returns the volatile file system of the same host, for its /tmp. A power loss of d empties it.
func (d *Disk) Temp() *Disk {
	if d.temp == nil {
		d.temp = New(Config{Mode: Volatile, Key: d.config.Key})
	}
	return d.temp
}

// format makes the disk empty.
func (d *Disk) format() {
	d.inodes, d.journal, d.device, d.rotted = 0, journal{}, deviceCache{}, false
	d.root = d.newNode(directory, 0o755)
	d.root.parent, d.root.links, d.root.label = d.root, 1, "."
	if d.config.Mode == Volatile {
		d.root.perm = 0o1777
	}
	if d.top = d.root; d.lower != nil {
		d.attachLower()
	}
}

type kind uint8

const (
	regular kind = iota
	directory
	symlink
)

// node is an inode.
type node struct {
	number                      uint64
	kind                        kind
	perm                        uint32
	links                       int    // names that refer to it
	linkable                    bool   // made by O_TMPFILE, and may get its first name
	special                     uint32 // TypeSocket or TypeFIFO: it is an empty regular file that only names one
	anonymous                   bool   // made by OpenAnonymous
	seals                       int
	accessed, modified, changed time.Time

	parent *node // with name, the name that it got last
	name   string
	label  string // the path of the root or the top
	inherited

	syncs         uint64 // ever begun; keys their latency
	failedSyncs   int
	journaled     int // the number of the last change in the journal that concerns it: ext4's i_sync_tid
	dataJournaled int // likewise for its creation, size and blocks: i_datasync_tid. It is at most journaled

	content                             // regular
	entries, persisted map[string]*node // directory: what processes see, and what is durable
	target             string           // symlink
}

func (d *Disk) newNode(k kind, perm uint32) *node {
	d.inodes++
	n := d.blankNode(k, perm)
	n.number = d.inodes
	return n
}

func (d *Disk) blankNode(k kind, perm uint32) *node {
	n := &node{kind: k, perm: perm}
	switch k {
	case regular:
		n.content = d.newContent(0)
	case directory:
		n.entries, n.persisted = map[string]*node{}, map[string]*node{}
	}
	return n
}

func (n *node) names() []string { return slices.Sorted(maps.Keys(n.entries)) }

// path returns the name that a node got last: relative if that is below the root, and otherwise absolute.
func (n *node) path() string {
	if n.label != "" {
		return n.label
	}
	return path.Join(n.parent.path(), n.name)
}

// fromTop is path, relative to the top.
func (n *node) fromTop() string {
	if n.parent == n {
		return "."
	}
	return path.Join(n.parent.fromTop(), n.name)
}

// touch notes a change of content.
func (n *node) touch(now time.Time) { n.modified, n.changed = now, now }

// eachFile visits the regular files of the disk in the order of their paths, once for each name. It leaves out those
// whose content is in the Lower.
func (d *Disk) eachFile(visit func(path string, file *node)) { d.top.eachFile("", visit) }

func (n *node) eachFile(at string, visit func(path string, file *node)) {
	at = cmp.Or(n.label, at)
	var names []string                   // few, although a runtime has looked up thousands
	for name, child := range n.entries { //tidy:order-free sorted below
		if child.hasOwnContent() {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	for _, name := range names {
		if child := n.entries[name]; child.kind == regular {
			visit(path.Join(at, name), child)
		} else {
			child.eachFile(path.Join(at, name), visit)
		}
	}
}

// hasOwnContent reports whether eachFile visits the node, or any below it.
func (n *node) hasOwnContent() bool {
	if n.kind != directory {
		return n.kind == regular && !n.real
	}
	for _, child := range n.entries { //tidy:order-free looks for any
		if child.hasOwnContent() {
			return true
		}
	}
	return false
}
