package fs

import (
	"maps"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk/crashmodel"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// Env is what an incarnation brings to a disk.
type Env struct {
	Root    string               // the absolute path of the disk's root
	Key     rng.Key              // chooses the latency of syncs, and what failed calls leave
	Now     func() time.Time     // the host's wall clock
	Elapsed func() clock.Instant // the time of the history

	// Alias, if set, returns the rest of an absolute path that begins with another name of Root.
	Alias func(path string) (rest string, ok bool)
	// Caller, if set, returns who makes the present call. It is used only if the disk keeps events.
	Caller func() Caller

	Device      uint64 // tells the file systems of a host apart
	Permissions bool   // they are enforced
	// Privileged, if set, reports whether the present call is exempt from them.
	Privileged func() bool
	// Notify, if set, is told what happens to files.
	Notify func(Notice)
	// Unlocked, if set, is called when another mount of the disk may have released a lock.
	Unlocked func()
	// Grows, if set, is asked before a call makes the disk hold up to so many more bytes. If it refuses, the call fails with ENOSPC.
	Grows func(bytes int) bool
}

// Mount is one incarnation's use of a disk. All its processes share it.
type Mount struct {
	env      Env
	disk     *Disk
	open     []*File
	locks    []lock
	mapped   []*node
	reads    []fileRead // if the disk keeps events
	failures uint64     // calls that have failed by a fault; keys how much of a write is left
	moves    uint32     // counts renames, for their notices
	busError bool
	written  bool
	rotted   bool // the disk was, when it was mounted
}

// Mount begins an incarnation. The one before it on the same host must have ended by Unmount or Detach.
func (d *Disk) Mount(env Env) *Mount {
	d.mount = &Mount{env: env, disk: d, rotted: d.rotted}
	d.mounts = append(d.mounts, d.mount)
	return d.mount
}

// Written reports whether the incarnation has written to a file.
func (m *Mount) Written() bool { return m.written || len(m.mapped) > 0 }

// Unmount ends the incarnation. Everything that it wrote or stored stays in the disk's cache. Neither
// the Mount nor its files may be used afterwards, but a Sync that is under way may be finished, without effect.
func (m *Mount) Unmount() {
	if m.disk == nil {
		return
	}
	m.disk.absorbAll()
	m.noteLateRenames()
	for _, n := range m.mapped {
		n.mapped = nil
	}
	for _, f := range m.open {
		f.closeSource()
	}
	m.wakeOthers()
	m.disk.mount, m.disk.mounts = nil, m.others()
	m.disk, m.open, m.locks, m.mapped = nil, nil, nil, nil
}

// Detach is Unmount for a process that runs on after its death, as the goroutines of a killed guest do
// when the run is torn down. The Mount, its files and its mirrors keep working, on a private copy of the disk.
func (m *Mount) Detach() {
	d, open, copies := m.disk, m.open, copier{}
	d.absorbAll()
	private := &Disk{config: d.config, rules: d.rules, inodes: d.inodes, root: copies.of(d.root), top: copies.of(d.top), mount: m}
	private.lower, private.origin = d.lower, d.origin
	for _, f := range open {
		f.node, f.slot.dir = copies.of(f.node), copies.of(f.slot.dir)
	}
	var mapped []*node
	for _, n := range m.mapped {
		mapped = append(mapped, copies.of(n))
	}
	m.open = nil // their sources in the Lower stay open
	m.Unmount()
	m.disk, m.open, m.mapped = private, open, mapped
}

// copier holds the copies that have been made of nodes.
type copier map[*node]*node

// of returns a durable copy of a node and of all that can be reached from it, as processes see them.
func (copies copier) of(n *node) *node {
	if c := copies[n]; c != nil {
		return c
	}
	c := new(node)
	copies[n], *c = c, *n
	c.journaled, c.dataJournaled, c.delayed, c.parent = 0, 0, nil, copies.of(n.parent)
	switch n.kind {
	case regular:
		c.medium, c.unsynced, c.reserved = crashmodel.NewFile(n.sector, n.size), nil, slices.Clone(n.reserved)
		c.pages = maps.Clone(n.pages)
		for i, p := range n.pages { //tidy:order-free it goes into a map again
			clone := *p
			c.pages[i] = &clone
		}
	case directory:
		c.entries, c.persisted, c.looked = map[string]*node{}, map[string]*node{}, maps.Clone(n.looked)
		for _, name := range n.names() {
			c.entries[name] = copies.of(n.entries[name])
		}
	}
	return c
}
