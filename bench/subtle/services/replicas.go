package services

import (
	"slices"
	"time"

	"github.com/go-zookeeper/zk"
)

const (
	catchUpTakes     = 50 * time.Millisecond
	maintenanceEvery = 2500 * time.Millisecond
	maintenanceTakes = 600 * time.Millisecond
)

var partitions = []string{"/partitions/0", "/partitions/1"}

// replica is one registration of a broker. A broker that returns is another replica, and must catch up again.
type replica struct {
	Broker string
	Since  int64 // the zxid that created /brokers/NAME
}

// partition is led by the first replica that is in sync. Only the controller removes replicas, and begins an epoch with that.
// Only the leader adds them.
type partition struct {
	Epoch  int
	InSync []replica
}

func (p partition) leader() replica {
	if len(p.InSync) == 0 {
		return replica{}
	}
	return p.InSync[0]
}

// Replicas keeps the in-sync sets of partitions right, while each broker in turn leaves for maintenance.
func Replicas(p Process, m Mistake) {
	layout := []operation{create("/brokers", ""), create("/candidates", ""), create("/partitions", "")}
	for _, path := range partitions {
		layout = append(layout, create(path, ""))
	}
	in := newInstance(p, m)
	b := &broker{instance: in, election: newElection(in), copies: map[string]node{}}
	in.disconnected = b.election.stepDown
	defer b.election.stepDown()
	in.serve(layout, b.round)
}

type broker struct {
	*instance
	election *election
	copies   map[string]node // of the partitions that it leads, as it last read or wrote them
}

func (b *broker) round() error {
	me, err := b.register()
	if err != nil {
		return err
	}
	seat, err := b.election.stand()
	if err != nil {
		return err
	}
	// The partitions are read first, so a replica that they name and the later list lacks is gone for good.
	states := make([]node, len(partitions))
	for i, path := range partitions {
		if states[i], err = b.watch(path); err != nil {
			return err
		}
	}
	leads := func(n node) bool { return me != replica{} && decode[partition](n.data).leader() == me }
	if seat == "" && !slices.ContainsFunc(states, leads) {
		return nil
	}
	live, err := b.live()
	for i := 0; i < len(states) && err == nil; i++ {
		if seat != "" {
			err = b.control(seat, i, states[i], live)
		}
		if err == nil && leads(states[i]) {
			err = b.lead(partitions[i], states[i], live)
		}
	}
	return err
}

// register returns this broker's replica, or the zero value if it has none now. It waits for that of an earlier life to go.
func (b *broker) register() (replica, error) {
	begins := time.Duration(b.p.Index()) * maintenanceEvery
	away := b.due(begins) && !b.due(begins+maintenanceTakes)
	path := "/brokers/" + b.name
	found, err := b.watch(path)
	switch {
	case err != nil:
		return replica{}, err
	case !found.exists && !away:
		return replica{}, b.commit(createWith(path, "", zk.FlagEphemeral))
	case !b.owns(found):
		return replica{}, nil
	case away:
		return replica{}, b.commit(remove(path))
	}
	return replica{b.name, found.Czxid}, nil
}

func (b *broker) live() ([]replica, error) {
	names, err := b.children("/brokers")
	if err != nil {
		return nil, err
	}
	var live []replica
	for _, name := range names {
		found, err := b.get("/brokers/" + name)
		if err != nil {
			return nil, err
		}
		if found.exists {
			live = append(live, replica{name, found.Czxid})
		}
	}
	return live, nil
}

// control removes the replicas that are gone. If none is left, any live one leads: these partitions prefer to be available.
func (b *broker) control(seat string, number int, found node, live []replica) error {
	was := decode[partition](found.data)
	next := partition{Epoch: was.Epoch + 1}
	next.InSync = slices.DeleteFunc(slices.Clone(was.InSync), func(r replica) bool { return !slices.Contains(live, r) })
	if len(next.InSync) == 0 && len(live) > 0 {
		next.InSync = []replica{live[number%len(live)]}
	}
	if slices.Equal(next.InSync, was.InSync) {
		return nil
	}
	change := set(partitions[number], encode(next), found.Version)
	if b.makes(controlsUnfenced) {
		return b.commit(change)
	}
	return b.commit(check(seat, anyVersion), change)
}

// lead lets one replica catch up, and adds it. The watch on the partition brings the round for the next.
func (b *broker) lead(path string, found node, live []replica) error {
	own, has := b.copies[path]
	if has && decode[partition](own.data).Epoch == decode[partition](found.data).Epoch && b.makes(trustsOwnCopy) {
		found = own
	}
	b.copies[path] = found
	inSync := decode[partition](found.data).InSync
	i := slices.IndexFunc(live, func(r replica) bool { return !slices.Contains(inSync, r) })
	if i < 0 || !b.sleep(catchUpTakes) {
		return nil
	}
	err := b.add(path, found, live[i])
	if err == zk.ErrBadVersion && b.makes(mergesAfterConflict) {
		if found, err = b.get(path); err == nil {
			err = b.add(path, found, live[i])
		}
	}
	return err
}

func (b *broker) add(path string, found node, r replica) error {
	state := decode[partition](found.data)
	if slices.Contains(state.InSync, r) {
		return nil
	}
	state.InSync = append(state.InSync, r)
	if err := b.commit(set(path, encode(state), found.Version)); err != nil {
		return err
	}
	found.data = encode(state)
	found.Version++
	b.copies[path] = found
	return nil
}
