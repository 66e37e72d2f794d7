package workload

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/zoobreak/zoobreak/examples/etcd/internal/member"
)

// An operator tries a step of a replacement this often, for at most as long as a run can last. It connects
// again from time to time, because clientv3 does not notice that a connection is half open.
const (
	replaceInterval = 500 * time.Millisecond
	replaceLimit    = 90 * time.Second
	reconnectAfter  = 20 * time.Second
)

// replace removes a server's member, adds a new one at the same address, and restarts the server with an empty
// directory. A request that timed out may still take effect, so it goes on after the faults until it is done.
func (c *client) replace(o operation) {
	roster := member.RosterOf(c.p)
	old := roster.ID(o.Server)
	if old == 0 || !roster.BeginReplacement(o.Server) {
		return
	}
	defer roster.EndReplacement()
	next := 1 + o.Server%len(c.endpoints)
	url, via, connected := member.PeerURL(c.p, o.Server), c.to(next), c.p.Elapsed()
	step := func(name string, call func(context.Context) error) {
		c.record(name, request{Server: o.Server}, func(ctx context.Context) (response, error) { return response{}, call(ctx) })
	}
	for rejoined := false; c.p.Elapsed() < replaceLimit; time.Sleep(replaceInterval) {
		if c.p.Elapsed()-connected > reconnectAfter {
			c = newClient(c.p)
			defer c.close()
			via, connected = c.to(next), c.p.Elapsed()
		}
		switch m, err := c.listedMember(o.Server); {
		case err != nil:
		case m == nil && o.Learner:
			step("add-learner", func(ctx context.Context) error { return errorOf(via.MemberAddAsLearner(ctx, []string{url})) })
		case m == nil:
			step("add-member", func(ctx context.Context) error { return errorOf(via.MemberAdd(ctx, []string{url})) })
		case m.ID == old:
			step("remove-member", func(ctx context.Context) error { return errorOf(via.MemberRemove(ctx, old)) })
		case !rejoined:
			rejoined = true
			roster.Rejoin(o.Server)
		case m.IsLearner:
			step("promote-member", func(ctx context.Context) error { return errorOf(via.MemberPromote(ctx, m.ID)) })
		default:
			return
		}
	}
}

func errorOf[T any](_ T, err error) error { return err }

// listedMember returns the member at a server's address, or nil, if all other servers agree on it. A server that joins
// takes its member ID from any of them.
func (c *client) listedMember(server int) (listed *pb.Member, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	for i := range len(c.endpoints) - 1 {
		other := 1 + (server+i)%len(c.endpoints)
		reply, err := c.to(other).MemberList(ctx)
		if err != nil {
			return nil, fmt.Errorf("server %d: %w", other, err)
		}
		var m *pb.Member
		if at := slices.IndexFunc(reply.Members, func(m *pb.Member) bool { return m.PeerURLs[0] == member.PeerURL(c.p, server) }); at >= 0 {
			m = reply.Members[at]
		}
		if i > 0 && m.GetID() != listed.GetID() {
			return nil, errors.New("the servers list different members")
		}
		listed = m
	}
	return listed, nil
}
