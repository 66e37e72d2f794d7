package services

import (
	"fmt"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/zootest"
)

var shardProperties = []zootest.Option{
	zootest.Always("only the owner writes or releases", func(t *zootest.Tree) error {
		for before := range t.Changes("/*/*") { // a state, a claim or a registration
			if before.Exists() && before.Owner() != t.Author() && t.Get(ownerOf(before.Name())).Owner() != t.Author() {
				return fmt.Errorf("instance %d has changed %s", t.Author(), before)
			}
		}
		return nil
	}),
	zootest.Eventually("each instance owns its share", func(t *zootest.Tree) error {
		size, _ := strconv.Atoi(t.Get(sizeNode).Data())
		load := make([]int, 1+instances) // by owner; 0 is nobody
		for shard := range size {
			load[t.Get(ownerOf(strconv.Itoa(shard))).Owner()]++
		}
		if load[0] > 0 || min(load[1], load[2], load[3]) < size/instances {
			return fmt.Errorf("the instances own %v of %d shards", load[1:], size)
		}
		return nil
	}),
}

// The instances start one after the other, and an operator later adds shards. Each shard has a writer.
func TestShards(t *testing.T) {
	serve := func(p *zootest.Process, c Config) error {
		time.Sleep(time.Duration(p.Index()-1) * time.Second)
		return RunShards(p.Context(), c, 3)
	}
	hunt(t, serve, func(u *user) {
		var writers sync.WaitGroup
		defer writers.Wait()
		for shard := range 5 {
			if shard >= 3 {
				time.Sleep(4 * time.Second)
				u.post(shard, fmt.Sprint("/size/", shard+1))
			}
			writers.Go(func() { write(u, shard) })
		}
	}, shardProperties...)
}

func write(u *user, shard int) {
	for n := 0; u.p.Running(); n++ {
		id := fmt.Sprintf("shard %d, entry %d", shard, n)
		u.p.Within("an append is served", id, 4*time.Second)
		if u.post(shard, fmt.Sprint("/shards/", shard)) {
			u.p.Happened("an append is served", id)
		}
		time.Sleep(time.Second)
	}
}
