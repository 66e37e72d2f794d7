package guestfs

import (
	"maps"
	"path"
	"slices"
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/internal/crashmodel"
	"github.com/zoobreak/zoobreak/internal/rng"
)

// Root is the directory at which a guest finds its disk. Each machine sees its own disk there.
const Root = "/simdisk"

// RootOf returns another name of Root, for one process. Libraries keep package-level tables by path, such as Pebble's of
// locked files, and all guests share those. Every such name works in every process, so a stored path stays valid.
func RootOf(process int) string { return Root + "-" + strconv.Itoa(process) }

// Config says what kind of disk it is.
type Config struct {
	MinSync, MaxSync time.Duration // bound the time that a sync takes
	Sector           int           // bytes written atomically, a divisor of 4096; 0 means 512
	// SyncCommitsName makes a sync of a file persist its directory entry too, as ext4, XFS and btrfs
	// do for a new file. POSIX does not promise that.
	SyncCommitsName bool
}

// Disk is the file system of one machine. It outlives the processes, each of which has a Session.
// Its methods must not be called while a system call of that session is running.
type Disk struct {
	config  Config
	root    *node
	inodes  uint64
	journal []change // of names, not yet durable
	durable int      // changes that are no longer in the journal
	faults  []*imposed
}

// New returns an empty disk.
func New(c Config) *Disk {
	if c.Sector == 0 {
		c.Sector = 512
	}
	d := &Disk{config: c}
	d.root = d.newNode(directory, 0o755)
	d.root.parent, d.root.links = d.root, 1
	return d
}

type kind uint8

const (
	regular kind = iota
	directory
	symlink
)

// node is an inode.
type node struct {
	number   uint64
	kind     kind
	perm     uint32
	links    int
	modified time.Time
	syncs    uint64 // ever begun; keys their latency
	named    int    // the journal position after the last change of its name or its entries

	file                                // regular
	entries, persisted map[string]*node // directory: what the process sees, and what is durable
	parent             *node            // directory
	target             string           // symlink
}

func (d *Disk) newNode(k kind, perm uint32) *node {
	d.inodes++
	n := &node{number: d.inodes, kind: k, perm: perm}
	switch k {
	case regular:
		n.file = newFile(d.config.Sector)
	case directory:
		n.entries, n.persisted = map[string]*node{}, map[string]*node{}
	}
	return n
}

// change is one atomic step in the journal of names. A rename has two edits.
type change []edit

// edit makes a name refer to a node, or with nil to nothing.
type edit struct {
	dir  *node
	name string
	to   *node
}

func (e edit) apply(entries map[string]*node) {
	if e.to == nil {
		delete(entries, e.name)
	} else {
		entries[e.name] = e.to
	}
}

// change alters names as the process sees them.
func (d *Disk) change(now time.Time, edits ...edit) {
	d.journal = append(d.journal, edits)
	position := d.durable + len(d.journal)
	for _, e := range edits {
		if old := e.dir.entries[e.name]; old != nil {
			old.links--
		}
		if e.to != nil {
			e.to.links++
			e.to.parent, e.to.named = e.dir, position
		}
		e.apply(e.dir.entries)
		e.dir.modified, e.dir.named = now, position
	}
}

// commit makes the journal durable up to a position.
func (d *Disk) commit(position int) {
	n := max(position-d.durable, 0)
	for _, c := range d.journal[:n] {
		for _, e := range c {
			e.apply(e.dir.persisted)
		}
	}
	d.journal, d.durable = slices.Delete(d.journal, 0, n), d.durable+n
}

// PowerOff leaves what a power loss may leave; equal keys leave the same. The session, if there was
// one, must be detached. It returns how many changes of names and bytes were lost.
func (d *Disk) PowerOff(key rng.Key) (lost int) {
	kept := crashmodel.SurvivingNames(key, len(d.journal))
	lost = len(d.journal) - kept
	d.commit(d.durable + kept)
	d.journal = nil
	return lost + d.recover(d.root, "", key, map[*node]bool{})
}

// recover replaces what is below a directory by what is durable.
func (d *Disk) recover(dir *node, at string, key rng.Key, seen map[*node]bool) (lost int) {
	dir.entries, dir.named = maps.Clone(dir.persisted), 0
	for _, name := range slices.Sorted(maps.Keys(dir.entries)) {
		n := dir.entries[name]
		if seen[n] {
			n.links++
			continue
		}
		seen[n], n.links, n.parent, n.named = true, 1, dir, 0
		switch n.kind {
		case regular:
			lost += n.crash(key.Of(path.Join(at, name)))
		case directory:
			lost += d.recover(n, path.Join(at, name), key, seen)
		}
	}
	return lost
}

// snapshot copies a node and all that is below it, as the process sees them. The copies take over the
// mirrors. Copies holds those that were made already.
func snapshot(n *node, copies map[*node]*node) *node {
	if c := copies[n]; c != nil {
		return c
	}
	c := new(node)
	copies[n], *c = c, *n
	c.named = 0
	switch n.kind {
	case regular:
		c.file = n.fork()
	case directory:
		c.entries, c.persisted, c.parent = map[string]*node{}, map[string]*node{}, snapshot(n.parent, copies)
		for _, name := range slices.Sorted(maps.Keys(n.entries)) {
			c.entries[name] = snapshot(n.entries[name], copies)
		}
	}
	return c
}
