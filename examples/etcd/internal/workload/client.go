package workload

import (
	"context"
	"errors"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/zoobreak/zoobreak/examples/etcd/guarantees"
	"github.com/zoobreak/zoobreak/examples/etcd/internal/member"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/zootest"
)

type (
	request  = guarantees.Request
	response = guarantees.Response
)

// requestTimeout is long enough for most elections.
const requestTimeout = 2 * time.Second

// client is one process that sends requests and records them in the history.
type client struct {
	p         *zootest.Process
	known     *knowledge
	endpoints []string

	mu          sync.Mutex
	connections []*clientv3.Client // to all members, then to each; nil until it is used
	idle        []int              // numbers for history.Op.Process that have no operation under way
}

func newClient(p *zootest.Process) *client {
	endpoints := member.Endpoints(p)
	return &client{p: p, known: zootest.Shared[knowledge](p), endpoints: endpoints, connections: make([]*clientv3.Client, 1+len(endpoints))}
}

// run begins each operation at its time, whether or not earlier ones have returned.
func run(p *zootest.Process, ops []workloads.Op) {
	c := newClient(p)
	defer c.close()
	var running sync.WaitGroup
	defer running.Wait()
	for _, op := range ops {
		o, _ := decode(op, len(c.endpoints)) // the plan has been validated
		if time.Sleep(time.Duration(op.At) - p.Elapsed()); !p.Running() {
			return
		}
		running.Go(func() { handlers[op.Do](c, o) })
	}
}

// to returns the connection to a server, or with 0 to all.
func (c *client) to(server int) *clientv3.Client {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.connections[server] == nil {
		config := clientv3.Config{Endpoints: c.endpoints, Logger: zap.NewNop()} // the history has the errors
		if server > 0 {
			config.Endpoints = c.endpoints[server-1 : server]
		}
		var err error
		if c.connections[server], err = clientv3.New(config); err != nil {
			panic(err) // it does not wait for the connection
		}
	}
	return c.connections[server]
}

func (c *client) close() {
	for _, connection := range c.connections {
		if connection != nil {
			connection.Close()
		}
	}
}

// record makes a call with a timeout, and records it. After an error the outcome is unknown, unless etcd refused the request.
func (c *client) record(name string, in request, call func(context.Context) (response, error)) (response, error) {
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	process := c.takeProcess()
	end := c.p.Invoke(history.Op{Name: name, Args: toJSON(in), Process: process})
	out, err := call(ctx)
	switch {
	case err == nil:
		end(history.OK, toJSON(out), nil)
		c.known.learn(name, in, out)
	case refused(name, err):
		end(history.Fail, "", err)
	default:
		end(history.Unknown, "", err)
		return out, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.idle = append(c.idle, process)
	return out, err
}

// refused reports whether an error means that the operation changed nothing. clientv3 repeats a revocation, so its
// lease may be gone because of the first attempt.
func refused(name string, err error) bool {
	return name == guarantees.Get || name == guarantees.Range || errors.Is(err, rpctypes.ErrCompacted) || errors.Is(err, rpctypes.ErrFutureRev) ||
		errors.Is(err, rpctypes.ErrLeaseNotFound) && name != guarantees.Revoke
}

func (c *client) takeProcess() (process int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.idle) == 0 {
		return c.known.newID()
	}
	process, c.idle = c.idle[len(c.idle)-1], c.idle[:len(c.idle)-1]
	return process
}

func (c *client) server(memberID uint64) int { return member.RosterOf(c.p).Server(memberID) }

func toJSON[T request | response](v T) history.JSON {
	text, _ := history.ToJSON(v) // both have only numbers, strings and booleans
	return text
}
