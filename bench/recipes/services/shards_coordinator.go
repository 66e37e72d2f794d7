package services

import (
	"slices"
	"strconv"
	"strings"
)

// coordinate stands for election, and keeps the plan balanced while this member is the coordinator.
func (m *member) coordinate(w *watches) error {
	err := m.campaign(w)
	if err == nil && m.elected {
		err = m.updatePlan(w)
	}
	if err != nil && m.elected && m.makes(stopsAtError) {
		return errDone
	}
	return err
}

func (m *member) campaign(w *watches) error {
	if m.elected && m.makes(coordinatesForever) {
		return nil
	}
	if _, err := m.claim(planName); err != nil {
		return err
	}
	_, claim, err := w.get(ownerOf(planName))
	if err == nil {
		m.elected = m.owns(claim)
	}
	return err
}

func (m *member) updatePlan(w *watches) error {
	members, err := w.children(membersDir)
	if err != nil || len(members) == 0 {
		return err
	}
	size, err := m.prepareShards(w)
	if err != nil {
		return err
	}
	slices.Sort(members)
	balance := func(plan string) string { return strings.Join(m.balance(strings.Fields(plan), members, size), " ") }
	if m.makes(coordinatesForever) {
		return m.overwrite(planName, balance)
	}
	plan, version, err := m.readAsOwner(planName)
	if err != nil || balance(plan) == plan {
		return err
	}
	return m.writeAsOwner(planName, balance(plan), version)
}

// prepareShards returns the number of shards, each of which then has a node for its state.
func (m *member) prepareShards(w *watches) (int, error) {
	get := w.get
	if m.makes(ignoresResize) {
		get = m.conn.Get
	}
	data, _, err := get(sizeNode)
	if err != nil {
		return 0, err
	}
	known, _, err := m.conn.Children(stateDir)
	if err != nil {
		return 0, err
	}
	size, err := strconv.Atoi(string(data))
	for i := 0; i < size && err == nil; i++ {
		if shard := strconv.Itoa(i); !slices.Contains(known, shard) {
			err = m.ensure(create(stateOf(shard), "", 0))
		}
	}
	return size, err
}

// balance moves as few shards as it takes for the members' loads to differ by at most one.
func (m *member) balance(plan, members []string, size int) []string {
	plan = append(plan, make([]string, max(0, size-len(plan)))...)
	load := map[string]int{}
	for _, id := range plan {
		load[id]++
	}
	byLoad := func(a, b string) int { return load[a] - load[b] }
	move := func(shard int) {
		idlest := slices.MinFunc(members, byLoad)
		load[plan[shard]]--
		load[idlest]++
		plan[shard] = idlest
	}
	for shard, id := range plan {
		if !slices.Contains(members, id) {
			move(shard)
		}
	}
	for !m.makes(movesOnlyOrphans) {
		busiest := slices.MaxFunc(members, byLoad)
		if byLoad(busiest, slices.MinFunc(members, byLoad)) <= 1 {
			break
		}
		move(slices.Index(plan, busiest))
	}
	return plan
}
