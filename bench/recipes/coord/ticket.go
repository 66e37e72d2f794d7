package coord

import (
	"fmt"
	"slices"
	"strings"

	"github.com/go-zookeeper/zk"
)

// sequenceDigits is the length of the number that ZooKeeper appends to the name of a sequential node.
const sequenceDigits = 10

// ticket is one place in the line of a lock: an ephemeral, sequential node.
type ticket struct {
	*Client
	dir    string
	prefix string // unique, so that the node can be found if the reply to its create is lost
	name   string // empty while no node is known
	sent   bool   // a create may have taken effect
}

func (c *Client) newTicket(dir, mode string) *ticket {
	c.tickets++
	return &ticket{Client: c, dir: dir, prefix: fmt.Sprintf("%s-%s-%d-", mode, c.id, c.tickets)}
}

func (t *ticket) node() string { return t.dir + "/" + t.name }

// enqueue creates the node, unless an earlier attempt did.
func (t *ticket) enqueue() error {
	if t.mistake != lockRetriesCreate {
		if err := t.find(); err != nil {
			return err
		}
	}
	if t.name != "" {
		return nil
	}
	t.sent = true
	node, err := t.create(t.dir+"/"+t.prefix, zk.FlagEphemeral|zk.FlagSequence)
	t.name = strings.TrimPrefix(node, t.dir+"/")
	return err
}

// find looks for the node of a create whose outcome is unknown.
func (t *ticket) find() error {
	if t.name != "" || !t.sent {
		return nil
	}
	if _, err := t.conn.Sync(t.dir); err != nil { // this server may not have applied the create yet
		return err
	}
	line, err := t.line()
	for _, name := range line {
		if strings.HasPrefix(name, t.prefix) {
			t.name = name
		}
	}
	return ignore(err, zk.ErrNoNode)
}

// line returns the names of all tickets, oldest first.
func (t *ticket) line() ([]string, error) {
	names, _, err := t.conn.Children(t.dir)
	slices.SortFunc(names, func(a, b string) int {
		if t.mistake == lockSortsWholeNames {
			return strings.Compare(a, b)
		}
		return strings.Compare(sequence(a), sequence(b))
	})
	return names, err
}

func sequence(name string) string { return name[len(name)-sequenceDigits:] }

// withdraw deletes the node, if there is one.
func (t *ticket) withdraw() error {
	if err := t.find(); err != nil || t.name == "" {
		return err
	}
	return t.remove(t.node())
}
