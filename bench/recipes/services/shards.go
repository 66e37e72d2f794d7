package services

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync"

	"github.com/go-zookeeper/zk"
)

// The nodes of the shard service. A resource is a shard, by its number, or the plan.
const (
	sizeNode   = "/size"    // the number of shards, which only grows
	membersDir = "/members" // an ephemeral node for each member
	ownersDir  = "/owners"  // an ephemeral claim for each resource
	stateDir   = "/state"   // each shard's offset, and the plan: the member of each shard, in order
	planName   = "plan"     // its owner is the coordinator
)

var errNotOwner = errors.New("another member owns this shard")

// member is an instance of the shard service.
//
// A claim raises the version of the resource's state. So a member that reads the state, then sees its own claim, and then
// commits on condition of that version and of some claim, commits as the owner.
type member struct {
	*instance
	serving sync.Map // has the names of the shards for which it takes requests
	elected bool     // it was the coordinator when it last looked
}

// RunShards runs a member until ctx ends. The first one to start sets the number of shards.
//
//	POST /shards/{shard}   appends to a shard of this member
//	POST /size/{n}         raises the number of shards
func RunShards(ctx context.Context, c Config, shards int) error {
	in := connect(ctx, c)
	if in == nil {
		return c.Listener.Close()
	}
	m := &member{instance: in}
	api := http.NewServeMux()
	api.Handle("POST /shards/{shard}", handle(m.append))
	api.Handle("POST /size/{n}", handle(m.resize))
	layout := []*zk.CreateRequest{
		create(sizeNode, strconv.Itoa(shards), 0), create(membersDir, "", 0), create(ownersDir, "", 0),
		create(stateDir, "", 0), create(stateOf(planName), "", 0),
	}
	return in.run(ctx, layout, api, m.register, m.coordinate, m.followPlan)
}

func stateOf(resource string) string { return stateDir + "/" + resource }
func ownerOf(resource string) string { return ownersDir + "/" + resource }

func (m *member) register(w *watches) error {
	node := membersDir + "/" + m.ID
	if err := m.ensure(create(node, "", zk.FlagEphemeral)); err != nil {
		return err
	}
	if m.makes(registersOnce) {
		return errDone
	}
	_, _, err := w.get(node)
	return err
}

// followPlan claims the shards that the plan gives to this member, and releases the others.
func (m *member) followPlan(w *watches) error {
	plan, _, err := w.get(stateOf(planName))
	if err != nil {
		return err
	}
	for i, id := range strings.Fields(string(plan)) {
		if id == m.ID {
			err = m.take(w, strconv.Itoa(i))
		} else {
			err = m.release(strconv.Itoa(i))
		}
		if err != nil {
			return fmt.Errorf("shard %d: %w", i, err)
		}
	}
	return nil
}

func (m *member) take(w *watches, shard string) error {
	if _, has := m.serving.Load(shard); has && m.makes(remembersClaims) {
		return nil
	}
	created, err := m.claim(shard)
	if err != nil {
		return err
	}
	if m.makes(skipsHandover) {
		if _, claim, err := m.conn.Get(ownerOf(shard)); err != nil || !m.owns(claim) {
			return err
		}
	}
	_, claim, err := w.get(ownerOf(shard))
	switch {
	case err != nil:
		return err
	case !m.owns(claim):
		m.serving.Delete(shard)
	case created || !m.makes(missesOwnClaim):
		m.serving.Store(shard, true)
	}
	return nil
}

// claim makes this member the owner of a resource that has none.
func (m *member) claim(resource string) (created bool, err error) {
	if taken, _, err := m.conn.Exists(ownerOf(resource)); err != nil || taken {
		return false, err
	}
	state, stat, err := m.conn.Get(stateOf(resource))
	if err != nil {
		return false, err
	}
	_, err = m.conn.Multi(create(ownerOf(resource), m.ID, zk.FlagEphemeral), set(stateOf(resource), string(state), stat.Version))
	return err == nil, ignore(err, zk.ErrNodeExists)
}

func (m *member) release(shard string) error {
	if _, has := m.serving.Load(shard); has && m.makes(releasesBlindly) {
		if err := ignore(m.conn.Delete(ownerOf(shard), -1), zk.ErrNoNode); err != nil {
			return err
		}
	}
	m.serving.Delete(shard)
	_, version, err := m.readAsOwner(shard)
	if err != nil {
		return ignore(err, errNotOwner)
	}
	_, err = m.conn.Multi(&zk.CheckVersionRequest{Path: stateOf(shard), Version: version}, &zk.DeleteRequest{Path: ownerOf(shard), Version: -1})
	return err
}

func (m *member) readAsOwner(resource string) (state string, version int32, err error) {
	data, stat, err := m.conn.Get(stateOf(resource))
	if err != nil {
		return "", 0, err
	}
	taken, claim, err := m.conn.Exists(ownerOf(resource))
	if err == nil && !(taken && m.owns(claim)) {
		err = errNotOwner
	}
	return string(data), stat.Version, err
}

func (m *member) writeAsOwner(resource, state string, version int32) error {
	_, err := m.conn.Multi(&zk.CheckVersionRequest{Path: ownerOf(resource), Version: -1}, set(stateOf(resource), state, version))
	return err
}

// overwrite changes the state of a resource, whoever owns it. Only mistakes call it.
func (m *member) overwrite(resource string, change func(string) string) error {
	state, stat, err := m.conn.Get(stateOf(resource))
	if next := change(string(state)); err == nil && next != string(state) {
		_, err = m.conn.Set(stateOf(resource), []byte(next), stat.Version)
	}
	return err
}

func (m *member) append(r *http.Request) error {
	shard := r.PathValue("shard")
	if _, has := m.serving.Load(shard); !has {
		return errNotOwner
	}
	if m.makes(appendsUnfenced) {
		return m.overwrite(shard, nextOffset)
	}
	offset, version, err := m.readAsOwner(shard)
	if err != nil {
		return err
	}
	return m.writeAsOwner(shard, nextOffset(offset), version)
}

func nextOffset(offset string) string {
	n, _ := strconv.Atoi(offset) // a new shard has no data
	return strconv.Itoa(n + 1)
}

func (m *member) resize(r *http.Request) error {
	wanted, err := strconv.Atoi(r.PathValue("n"))
	if err != nil {
		return err
	}
	data, stat, err := m.conn.Get(sizeNode)
	if err != nil {
		return err
	}
	if size, err := strconv.Atoi(string(data)); err != nil || size >= wanted {
		return err
	}
	_, err = m.conn.Set(sizeNode, []byte(strconv.Itoa(wanted)), stat.Version)
	return err
}
