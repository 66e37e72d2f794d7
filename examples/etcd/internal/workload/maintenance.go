package workload

import (
	"bytes"
	"context"
	"crypto/sha256"
	"io"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/zoobreak/zoobreak/examples/etcd/guarantees"
)

// compact first watches the revisions that the history lacks.
func (c *client) compact(o operation) {
	revision := c.known.revision(o.args)
	if from := c.known.firstUncovered(); from <= revision {
		ctx, cancel := context.WithTimeout(c.p.Context(), requestTimeout)
		defer cancel()
		if !c.watch(ctx, o.Server, request{Revision: from}, revision) {
			return
		}
	}
	c.known.locked(func() { c.known.compacted = max(c.known.compacted, revision) })
	c.record(o.Do, request{Revision: revision}, func(ctx context.Context) (response, error) {
		_, err := c.to(o.Server).Compact(ctx, revision)
		return response{}, err
	})
}

func (c *client) defragment(o operation) {
	c.record(o.Do, request{Server: o.Server}, func(ctx context.Context) (response, error) {
		_, err := c.maintenance(o.Server).Defragment(ctx, "")
		return response{}, err
	})
}

func (c *client) compareHashes(operation) {
	revision := c.known.revision(args{Base: latest})
	for server := 1; server <= len(c.endpoints) && c.p.Running(); server++ {
		c.hash(server, revision)
	}
}

func (c *client) hash(server int, revision int64) error {
	_, err := c.record(guarantees.Hash, request{Revision: revision}, func(ctx context.Context) (response, error) {
		reply, err := c.maintenance(server).HashKV(ctx, "", revision)
		if err != nil {
			return response{}, err
		}
		return response{Server: server, Hash: reply.Hash, Compacted: reply.CompactRevision}, nil
	})
	return err
}

// snapshot downloads a member's database, which ends with its SHA-256.
func (c *client) snapshot(o operation) {
	c.record(o.Do, request{Server: o.Server}, func(ctx context.Context) (response, error) {
		reader, err := c.to(o.Server).Snapshot(ctx)
		if err != nil {
			return response{}, err
		}
		defer reader.Close()
		data, err := io.ReadAll(reader)
		end := max(0, len(data)-sha256.Size)
		sum := sha256.Sum256(data[:end])
		return response{Server: o.Server, Corrupt: !bytes.Equal(sum[:], data[end:])}, err
	})
}

// maintenance uses the existing connection to a server. That of a clientv3.Client dials for each call.
func (c *client) maintenance(server int) clientv3.Maintenance {
	connection := c.to(server)
	return clientv3.NewMaintenanceFromMaintenanceClient(pb.NewMaintenanceClient(connection.ActiveConnection()), connection)
}
