package model

import "github.com/zoobreak/zoobreak/wire"

// table says whether a watch is on a node itself or on its list of children.
type table int

const (
	dataTable table = iota
	childTable
)

// mode is how long and how far a watch sees.
type mode int

const (
	once mode = iota
	persistentWatch
	recursive
)

var allModes = []mode{once, persistentWatch, recursive}

type watch struct {
	table table
	path  string
	mode  mode
}

// watches are those of one connection.
type watches struct {
	set map[watch]bool
	// coexist is the behavior from 3.9 on: several modes on one path. In 3.8 a new watch replaces the
	// one in the same table.
	coexist bool
}

func (w watches) add(x watch) {
	if !w.coexist {
		for _, m := range allModes {
			delete(w.set, watch{x.table, x.path, m})
		}
	}
	w.set[x] = true
}

func (w watches) addPersistent(path string, m mode) {
	w.add(watch{dataTable, path, m})
	w.add(watch{childTable, path, m})
}

// trigger reports whether a table sees a change of a path, and removes the one-time watch.
func (w watches) trigger(in table, path string, t wire.EventType) bool {
	sees := w.set[watch{in, path, once}] || w.set[watch{in, path, persistentWatch}]
	delete(w.set, watch{in, path, once})
	for p := path; t != wire.NodeChildrenChanged && !sees; p = parent(p) {
		if sees = w.set[watch{in, p, recursive}]; p == "/" {
			break
		}
	}
	return sees
}

// ofType returns the watches that checkWatches and removeWatches select.
func (w watches) ofType(path string, typ wire.WatcherType) (found []watch) {
	for _, in := range []table{dataTable, childTable} {
		for _, m := range allModes {
			if x := (watch{in, path, m}); w.set[x] && (typ == wire.WatcherAny || typ == w.typeOf(x)) {
				found = append(found, x)
			}
		}
	}
	return found
}

// typeOf returns the watcher type of a watch. In 3.8 only the table matters.
func (w watches) typeOf(x watch) wire.WatcherType {
	switch {
	case w.coexist && x.mode == persistentWatch:
		return wire.WatcherPersistent
	case w.coexist && x.mode == recursive:
		return wire.WatcherPersistentRecursive
	case x.table == childTable:
		return wire.WatcherChildren
	}
	return wire.WatcherData
}
