package puppet

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/internal/repo/verdicts"
)

// progress is the state of a puppet's correct work. Each turn begins by reading, so it can follow any failure.
type progress struct {
	round    int
	peerLeft bool
	wake     <-chan zk.Event
	waiting  bool     // for the lock
	spent    []string // its nodes in the line that it has tried to delete
}

func (c *puppet) isDone() bool { return c.round >= c.Rounds }

func (c *puppet) member() string { return fmt.Sprint("/members/", c.p.Index()) }

func (c *puppet) declare() {
	if c.Condition {
		c.p.Eventually("done", false)
	}
	switch c.Work {
	case verdicts.Register:
		c.p.Registered(c.member())
	case verdicts.Cache:
		c.p.ViewMissing("/config")
	case verdicts.Roster:
		c.p.ViewChildren("/seats", nil)
	case verdicts.Admitted:
		if c.p.Index() > 1 {
			c.p.Registered(c.member())
		}
	}
}

func (c *puppet) work() (err error) {
	if err = c.doChore(); err != nil {
		return err
	}
	if err = c.serve(); err != nil {
		return err
	}
	if c.peerLeft, _, err = c.conn.Exists("/goodbye"); err != nil {
		return err
	}
	switch c.Work {
	case verdicts.Register:
		err = c.register()
	case verdicts.Cache:
		err = c.refresh()
	case verdicts.Lock:
		err = c.contend()
	case verdicts.Roster:
		err = c.list()
	case verdicts.Admitted:
		err = c.join()
	}
	if err != nil {
		return err
	}
	return c.advance()
}

func except(err, harmless error) error {
	if errors.Is(err, harmless) {
		return nil
	}
	return err
}

func (c *puppet) create(node string, data []byte, flags int32) error {
	_, err := c.conn.Create(node, data, flags, zk.WorldACL(zk.PermAll))
	if errors.Is(err, zk.ErrNoNode) {
		if err = c.create(path.Dir(node), nil, 0); err == nil {
			return c.create(node, data, flags)
		}
	}
	return except(err, zk.ErrNodeExists)
}

func (c *puppet) roundOf(client int) (int, error) {
	data, _, err := c.conn.Get(fmt.Sprint("/rounds/", client))
	round, _ := strconv.Atoi(string(data))
	return round, except(err, zk.ErrNoNode)
}

func (c *puppet) advance() error {
	next := min(c.round+1, c.Rounds)
	if c.Work == verdicts.Relay && c.p.Index() > 1 && !c.isDone() {
		if ahead, err := c.roundOf(c.p.Index() - 1); err != nil || ahead < next {
			return err
		}
	}
	stored, err := c.roundOf(c.p.Index())
	if err == nil && stored != next {
		node, data := fmt.Sprint("/rounds/", c.p.Index()), []byte(strconv.Itoa(next))
		if _, err = c.conn.Set(node, data, -1); errors.Is(err, zk.ErrNoNode) {
			err = c.create(node, data, 0)
		}
	}
	if err != nil || c.isDone() {
		return err
	}
	c.round = next
	if c.isDone() && c.Condition && c.undoneSince == 0 {
		c.p.Eventually("done", true)
	}
	return nil
}

// register leaves the node of a former session to expire.
func (c *puppet) register() error {
	exists, _, err := c.conn.Exists(c.member())
	if err == nil && !exists {
		err = c.create(c.member(), nil, zk.FlagEphemeral)
	}
	if err == nil && c.wake == nil {
		_, _, c.wake, err = c.conn.ChildrenW("/members")
	}
	return err
}

func (c *puppet) refresh() error {
	data, _, err := c.conn.Get("/config")
	if err == nil {
		c.p.View("/config", data)
	} else if errors.Is(err, zk.ErrNoNode) {
		c.p.ViewMissing("/config")
	}
	return except(err, zk.ErrNoNode)
}

const line = "/line"

// contend takes one step towards the lock.
func (c *puppet) contend() error {
	if c.kept != "" {
		return c.keep()
	}
	if !c.waiting {
		c.waiting = true
		c.p.Acquiring(line)
	}
	names, _, err := c.conn.Children(line)
	if except(err, zk.ErrNoNode) != nil {
		return err
	}
	slices.SortFunc(names, func(a, b string) int { return strings.Compare(a[len(a)-10:], b[len(b)-10:]) })
	prefix := fmt.Sprintf("%d-%d-", c.p.Index(), c.opened.Milliseconds())
	switch place := slices.IndexFunc(names, func(name string) bool { return strings.HasPrefix(name, prefix) }); {
	case place < 0:
		return c.create(line+"/"+prefix, nil, zk.FlagEphemeral|zk.FlagSequence)
	case place > 0:
		_, _, c.wake, err = c.conn.GetW(line + "/" + names[place-1])
		return except(err, zk.ErrNoNode)
	}
	return except(c.hold(line+"/"+names[0]), zk.ErrNoNode)
}

func (c *puppet) hold(node string) error {
	_, stat, err := c.conn.Get(node)
	if err != nil {
		return err
	}
	if stat.EphemeralOwner == c.conn.SessionID() && !slices.Contains(c.spent, node) {
		c.p.AcquiredAs(line, stat.Czxid, stat.EphemeralOwner)
		c.turns++
		if c.silence == verdicts.Starves && c.turns > 2 {
			c.kept = node
			c.fallSilent()
			return nil
		}
		time.Sleep(100 * time.Millisecond)
		c.p.ReleasedAs(line)
		c.waiting = false
	}
	c.spent = append(c.spent, node)
	return c.conn.Delete(node, -1)
}
