package workload

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/examples/etcd/guarantees"
	"github.com/zoobreak/zoobreak/examples/etcd/internal/member"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/zootest"
)

// probe requires that a replacement ends and that all leases expire. Then every member must accept a write, deliver
// the history that it retains to a watch, and answer a read and a request for its hash.
// A cluster that has never formed is recorded instead, so that it gets a finding of its own.
func probe(p *zootest.Process) error {
	roster := member.RosterOf(p)
	if roster.Blank(len(member.Endpoints(p))) {
		p.Invoke(history.Op{Name: guarantees.Blank, Args: toJSON(request{})})(history.OK, toJSON(response{}), nil)
		return nil
	}
	if !roster.Stable() {
		return errors.New("the replacement of a member has not ended")
	}
	c := newClient(p)
	defer c.close()
	var revision int64
	err := c.eachServer(func(server int) error {
		out, err := c.send(guarantees.Put, args{Server: server, Key: "probe"})
		revision = out.Revision
		return err
	})
	if err == nil {
		err = c.eachServer(func(server int) error { return c.watchHistory(server, revision) })
	}
	if err == nil {
		err = c.eachServer(c.awaitExpiry)
	}
	if err == nil {
		err = c.eachServer(func(server int) error { return c.hash(server, revision) })
	}
	return err
}

func (c *client) eachServer(do func(server int) error) error {
	for server := 1; server <= len(c.endpoints); server++ {
		if err := do(server); err != nil {
			return fmt.Errorf("server %d: %w", server, err)
		}
	}
	return nil
}

func (c *client) watchHistory(server int, last int64) error {
	ctx, cancel := context.WithTimeout(c.p.Context(), requestTimeout)
	defer cancel()
	if !c.watch(ctx, server, request{Revision: c.known.revision(args{Base: compacted})}, last) {
		return fmt.Errorf("a watch did not deliver revision %d", last)
	}
	return nil
}

// awaitExpiry reads all keys until none has a lease.
func (c *client) awaitExpiry(server int) error {
	for range 10 {
		out, err := c.send(guarantees.Range, args{Server: server})
		if err != nil || !slices.ContainsFunc(out.KVs, func(kv guarantees.KeyValue) bool { return kv.Lease != 0 }) {
			return err
		}
		time.Sleep(500 * time.Millisecond)
	}
	return errors.New("a key outlives its lease")
}
