package history

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// Initial describes a ZooKeeper service before the run. A log has none if its plan states no version, and the service is empty.
type Initial struct {
	Version wire.Version `json:"zookeeper,omitempty"`
	// MaxSessions has the longest session timeout that each server grants, if the plan sets them.
	MaxSessions []clock.Span `json:"max_sessions,omitempty"`
	// Znodes existed before the first transaction, all persistent and with zxid 0. They are sorted by path.
	// After Log.Sorted only those remain that can matter for the recorded operations.
	Znodes []Znode `json:"znodes,omitempty"`
}

// Znode is a node that existed before the run.
type Znode struct {
	Path    wire.Path `json:"path"`
	Version int32     `json:"version,omitempty"`
	// Data is left out by Log.Sorted unless the history names this very path.
	Data []byte `json:"data,omitempty"`
	// Restricted says that its ACL does not let everybody read.
	Restricted bool `json:"restricted,omitempty"`
	// Stat is for the properties of a test, which alone read it.
	Stat wire.Stat `json:"-"`
}

// ZooKeeperVersion returns the release that the servers behaved like.
func (l *Log) ZooKeeperVersion() wire.Version {
	if l.Initial == nil {
		return ""
	}
	return l.Initial.Version
}

// InitialZnodes returns the nodes that existed before the run, sorted by path.
func (l *Log) InitialZnodes() []Znode {
	if l.Initial == nil {
		return nil
	}
	return l.Initial.Znodes
}

// relevantInitial keeps the nodes that the history names, with their ancestors, siblings and children. So the cost of
// checking does not grow with the tree, and a saved history holds no data that the run did not touch.
func (l *Log) relevantInitial() *Initial {
	if len(l.InitialZnodes()) == 0 {
		return l.Initial
	}
	named, listed, above := l.namedPaths(), map[wire.Path]bool{}, map[wire.Path]bool{}
	for p := range named { //tidy:order-free fills sets
		listed[p], listed[p.Parent()] = true, true
		for p != "/" {
			p = p.Parent()
			above[p] = true
		}
	}
	relevant := &Initial{Version: l.Initial.Version, MaxSessions: l.Initial.MaxSessions}
	for _, n := range l.Initial.Znodes {
		if !named[n.Path] {
			n.Data = nil
		}
		if named[n.Path] || above[n.Path] || listed[n.Path.Parent()] {
			relevant.Znodes = append(relevant.Znodes, n)
		}
	}
	relevant.Znodes = slices.Clip(relevant.Znodes)
	return relevant
}

func (l *Log) namedPaths() map[wire.Path]bool {
	named := map[wire.Path]bool{}
	name := func(p wire.Path) {
		if len(p) > 0 && p[0] == '/' {
			named[p] = true
		}
	}
	for i := range l.Ops {
		name(l.Ops[i].Path)
		if l.Ops[i].Name == "multi" {
			parts, _ := l.Ops[i].Parts()
			for j := range parts {
				name(parts[j].Path)
			}
		}
	}
	for i := range l.Facts {
		name(l.Facts[i].Path)
	}
	return named
}
