package guarantees

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// store is the sequential specification of etcd's keys. Its methods do not change it.
type store struct {
	revision int64
	kvs      []KeyValue // sorted by key
}

var emptyStore = store{revision: FirstChange - 1}

func (s store) find(key string) (int, bool) {
	return slices.BinarySearchFunc(s.kvs, key, func(kv KeyValue, key string) int { return strings.Compare(kv.Key, key) })
}

// get returns a key if it exists. The empty key is all keys.
func (s store) get(key string) []KeyValue {
	if key == "" {
		return s.kvs
	}
	if i, found := s.find(key); found {
		return s.kvs[i : i+1]
	}
	return nil
}

// apply returns the store after an operation, and the response without what was read at an old revision.
func (s store) apply(name string, in Request) (store, Response) {
	var out Response
	put := func() { out.Events = append(out.Events, Event{Revision: s.revision + 1, Key: in.Key, Value: in.Value}) }
	remove := func(key string) {
		for _, kv := range s.get(key) {
			out.Events = append(out.Events, Event{Revision: s.revision + 1, Key: kv.Key, Deleted: true})
		}
	}
	switch name {
	case Get, Range:
		out.KVs = s.get(in.Key)
	case Put:
		put()
	case Delete:
		remove(in.Key)
	case Revoke:
		for _, kv := range s.kvs {
			if kv.Lease == in.Lease {
				remove(kv.Key)
			}
		}
	case Txn:
		var mod int64
		current := s.get(in.Key)
		if current != nil {
			mod = current[0].Mod
		}
		if out.Succeeded = mod == in.IfMod; out.Succeeded {
			put()
			remove(in.Other)
		} else {
			out.KVs = current
		}
	}
	next := s.commit(out.Events, in.Lease)
	out.Revision = next.revision
	return next, out
}

// commit applies the events of one revision. Keys that are put get the lease.
func (s store) commit(events []Event, lease int64) store {
	if len(events) == 0 {
		return s
	}
	s = store{s.revision + 1, slices.Clone(s.kvs)}
	for _, e := range events {
		i, found := s.find(e.Key)
		if !found {
			s.kvs = slices.Insert(s.kvs, i, KeyValue{Key: e.Key, Create: s.revision})
		}
		kv := &s.kvs[i]
		kv.Value, kv.Mod, kv.Version, kv.Lease = e.Value, s.revision, kv.Version+1, lease
		if e.Deleted {
			s.kvs = slices.Delete(s.kvs, i, i+1)
		}
	}
	return s
}

// describeKeys is like: k1=v7 (modified at 9, version 2).
func describeKeys(kvs []KeyValue) string {
	var words []string
	for _, kv := range kvs {
		words = append(words, fmt.Sprintf("%s=%s (modified at %d, version %d)", kv.Key, kv.Value, kv.Mod, kv.Version))
	}
	return cmp.Or(strings.Join(words, ", "), "nothing")
}
