package hashicorpraft

import (
	"errors"
	"fmt"
	"net/rpc"
	"time"

	"github.com/hashicorp/raft"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/zootest"
)

// client reads and writes, one after the other, at whichever server leads, and records what it asked for and what it was told.
type client struct {
	p       *zootest.Process
	servers []string
	at      int         // which of them
	conn    *rpc.Client // nil: none
	spread  bool        // it reads at all servers, by turns
}

var errNoAnswer = errors.New("no answer")

// do is the n-th operation: a write if n is even, else a read.
func (c *client) do(n int) error {
	op, method, value := history.Op{Kind: edn.RegisterRead, Name: "register"}, "Register.Read", ""
	if n%2 == 0 {
		value = fmt.Sprintf("%s %d", c.p.Name(), n)
		op.Kind, op.Text, method = edn.RegisterWrite, value, "Register.Write"
	}
	if op.Kind == edn.RegisterRead && c.spread {
		c.move()
	}
	end := c.p.Begin(op)
	err := c.call(method, value, &value)
	switch {
	case err == nil:
		end(history.OK, value)
		return nil
	case err.Error() == raft.ErrNotLeader.Error():
		end(history.Fail, "")
	default:
		end(history.Unknown, "")
	}
	c.move()
	return err
}

// move goes to the next server.
func (c *client) move() {
	if c.conn != nil {
		c.conn.Close()
		c.conn = nil
	}
	c.at = (c.at + 1) % len(c.servers)
}

func (c *client) call(method, value string, reply *string) error {
	if c.conn == nil {
		conn, err := c.p.Dial("tcp", c.servers[c.at]+clientPort, patience)
		if err != nil {
			return raft.ErrNotLeader // nobody was asked
		}
		c.conn = rpc.NewClient(conn)
	}
	var answer string
	call := c.conn.Go(method, value, &answer, make(chan *rpc.Call, 1))
	select {
	case <-call.Done:
		if method == "Register.Read" {
			*reply = answer
		}
		return call.Error
	case <-time.After(2 * patience):
		return errNoAnswer
	}
}
