//go:build zoobreak_exact

package libkv

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/docker/libkv/store"
	"github.com/docker/libkv/store/zookeeper"
	"github.com/zoobreak/zoobreak/zootest"
)

// Each member keeps putting its address, and lists all members. It may read only what a member has put.
func TestMembers(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		for ; p.Running(); time.Sleep(time.Second) {
			if kv, err := zookeeper.New(p.Servers(), &store.Config{ConnectionTimeout: 4 * time.Second}); err == nil {
				serve(t, p, kv)
				kv.Close()
			}
		}
	})
}

func serve(t *testing.T, p *zootest.Process, kv store.Store) {
	for ; p.Running(); time.Sleep(time.Second) {
		p.Attempt("put", func() error {
			return kv.Put(fmt.Sprint("members/", p.Index()), []byte(p.Host()+":2375"), &store.WriteOptions{TTL: time.Minute})
		})
		p.Attempt("list", func() error {
			members, err := kv.List("members")
			if errors.Is(err, store.ErrKeyNotFound) {
				return nil
			}
			for _, member := range members {
				if !strings.HasSuffix(string(member.Value), ":2375") {
					t.Errorf("member %s has the address %q, which nobody has put", member.Key, member.Value)
				}
			}
			return err
		})
	}
}
