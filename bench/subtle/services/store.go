package services

import (
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/go-zookeeper/zk"
)

const anyVersion = -1

// errChanged ends a round whose reads contradict each other.
var errChanged = errors.New("the tree has changed meanwhile")

// store sends requests to ZooKeeper.
type store struct {
	p       Process
	conn    *zk.Conn
	retries bool
}

// node is the result of a read. A missing node is no error.
type node struct {
	zk.Stat
	exists bool
	data   string
}

// retrying returns a store that repeats each request until it is answered, even in another session.
func (s store) retrying() store {
	s.retries = true
	return s
}

func (s store) send(request func() error) error {
	for {
		if err := request(); !s.retries || !inDoubt(err) || !s.sleep(retryPause) {
			return err
		}
	}
}

// inDoubt reports whether a request has failed without an answer.
func inDoubt(err error) bool {
	return ignore(err, zk.ErrNoNode, zk.ErrNodeExists, zk.ErrBadVersion, zk.ErrNotEmpty) != nil
}

func ignore(err error, harmless ...error) error {
	if slices.Contains(harmless, err) {
		return nil
	}
	return err
}

// sleep returns false if the process must stop.
func (s store) sleep(d time.Duration) bool {
	select {
	case <-time.After(d):
	case <-s.p.Context().Done():
	}
	return s.p.Running()
}

func (s store) owns(n node) bool { return n.exists && n.EphemeralOwner == s.conn.SessionID() }

func (s store) get(path string) (n node, err error) {
	err = s.send(func() error {
		data, stat, err := s.conn.Get(path)
		if err == nil {
			n = node{*stat, true, string(data)}
		}
		return err
	})
	return n, ignore(err, zk.ErrNoNode)
}

// watch is get with a watch, also on a missing node.
func (s store) watch(path string) (node, error) {
	data, stat, _, err := s.conn.GetW(path)
	if err == nil {
		return node{*stat, true, string(data)}, nil
	}
	if err != zk.ErrNoNode {
		return node{}, err
	}
	exists, _, _, err := s.conn.ExistsW(path)
	if err == nil && exists {
		return s.watch(path)
	}
	return node{}, err
}

// children returns the sorted names, and sets a watch.
func (s store) children(path string) ([]string, error) {
	names, _, _, err := s.conn.ChildrenW(path)
	slices.Sort(names)
	return names, err
}

// operation is one of the library's requests for a multi.
type operation any

// commit applies all operations or none.
func (s store) commit(operations ...operation) error {
	return s.send(func() error {
		if len(operations) == 1 {
			return s.write(operations[0])
		}
		var all []any
		for _, op := range operations {
			all = append(all, op)
		}
		_, err := s.conn.Multi(all...)
		return err
	})
}

func (s store) write(op operation) (err error) {
	switch op := op.(type) {
	case *zk.CreateRequest:
		_, err = s.conn.Create(op.Path, op.Data, op.Flags, op.Acl)
	case *zk.SetDataRequest:
		_, err = s.conn.Set(op.Path, op.Data, op.Version)
	case *zk.DeleteRequest:
		err = s.conn.Delete(op.Path, op.Version)
	default:
		_, err = s.conn.Multi(op)
	}
	return err
}

func create(path, data string) operation { return createWith(path, data, zk.FlagPersistent) }

func createWith(path, data string, flags int32) operation {
	return &zk.CreateRequest{Path: path, Data: []byte(data), Acl: zk.WorldACL(zk.PermAll), Flags: flags}
}

func set(path, data string, version int32) operation {
	return &zk.SetDataRequest{Path: path, Data: []byte(data), Version: version}
}

func check(path string, version int32) operation {
	return &zk.CheckVersionRequest{Path: path, Version: version}
}

func remove(path string) operation { return &zk.DeleteRequest{Path: path, Version: anyVersion} }

// record is what the services keep as JSON. Only they write it, so a failure to convert it is a programming error.
type record interface {
	segment | position | account | transfer | partition | invoice
}

func encode[T record](value T) string {
	data, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return string(data)
}

// decode returns the zero value for an empty or missing node.
func decode[T record](data string) (value T) {
	if data == "" {
		return value
	}
	if err := json.Unmarshal([]byte(data), &value); err != nil {
		panic(err)
	}
	return value
}
