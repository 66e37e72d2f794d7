//go:build linux && (amd64 || arm64)

package tape

import (
	"errors"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// A boot is the beginning of a restarted program that is the same in all runs of a start-up. It has a session of its own, with
// one group, which joins the run's session when the boot ends. Its snapshot belongs to that of the start-up, and is closed with
// it, because checkpoints may have been made of its copies.

// bootOf says whose boot a session is. It is zero in the session of a run.
type bootOf struct {
	run     *Session
	startup *snapshot
	name    string
}

// minBootMemory is the bytes that the boots of a small start-up may keep. Those of a larger one may keep as much as it does.
const minBootMemory = 128 << 20

// Restart is Start for a program that behaves alike, until Group.EndBoot, in all restarts that have this name.
func (s *Session) Restart(name string, c child.Command, policy child.Policy) (*Thread, error) {
	if s == nil || s.snapshot == nil || !s.branched {
		return s.Start(c, policy)
	}
	if s.cache.noBoots == s.key {
		s.cache.use.WhyNoBoot = s.cache.noBootsBy
		return s.Start(c, policy)
	}
	ancestry := s.snapshot.ancestry()
	b := &Session{cache: s.cache, key: s.key, mode: recording, boot: bootOf{s, ancestry[len(ancestry)-1], name}}
	b.threads = rng.HashString(name) // so the threads keep their numbers in the run's session
	if x := b.boot.startup.boots[name]; x != nil {
		b.mode, b.tape, b.snapshot, b.why = playing, x.tape, x, "the boot differed from that of the snapshot"
	}
	s.boots = append(s.boots, b)
	return b.Start(c, policy)
}

func (s *Session) isBoot() bool { return s != nil && s.boot.run != nil }

// EndBoot gives the group of a Restart real processes, unless the run is playing a tape that goes beyond this point. It may be
// called while a thread's call is being handled.
func (g *Group) EndBoot() {
	b := g.session
	if !b.isBoot() {
		return
	}
	run, played := b.boot.run, b.is(playing)
	if b.is(recording) {
		b.freezeBoot(g)
	}
	switch {
	case b.is(playing) && b.tape.size > 0:
		b.mode = failed
	case b.is(playing) && !run.is(playing):
		if err := g.attach(b.snapshot.templates[0]); err != nil {
			b.spoil(b.boot.startup, "the snapshot cannot be restored: "+err.Error())
		} else if played {
			b.cache.use.Boots++
		}
	}
	if !b.is(failed) {
		run.adopt(g)
	}
}

// freezeBoot leaves the session at the end of the tape of a new snapshot, or else live or failed.
func (s *Session) freezeBoot(g *Group) {
	startup := s.boot.startup
	m, err := g.newTemplate()
	if err == nil && !s.cache.makeRoomForBoot(startup, m.Memory()) {
		err = errors.New("the worker has no room for more")
	}
	if err != nil {
		s.refuse(err.Error())
		return
	}
	if startup.boots == nil {
		startup.boots = map[string]*snapshot{}
	}
	s.snapshot = &snapshot{tape: s.tape, templates: []*child.Template{m}}
	s.mode, s.tape, g.real, startup.boots[s.boot.name] = playing, reel{}, nil, s.snapshot
	if err := m.Freeze(); err != nil {
		s.spoil(startup, "no snapshot can be made: "+err.Error())
	}
	s.snapshot.memory = m.Memory() + s.snapshot.tape.allocated
	startup.memory += s.snapshot.memory
}

// makeRoomForBoot reports whether a start-up may keep one more boot. Only one start-up of a scenario keeps any, because a hunt
// does not return to a root that it has left.
func (c *Cache) makeRoomForBoot(startup *snapshot, bytes int64) bool {
	for _, x := range slices.Clone(c.snapshots) {
		if x != startup && x.key.Scenario == startup.key.Scenario && len(x.boots) > 0 {
			c.dropBoots(x)
		}
	}
	used := startup.bootMemory()
	return used+bytes <= max(minBootMemory, startup.memory-used) && memoryOf(c.snapshots)+bytes <= c.maxMemory()
}

// dropBoots also drops the checkpoints of the start-up, which may hold copies of its boots.
func (c *Cache) dropBoots(startup *snapshot) {
	c.dropCheckpoints(startup)
	startup.memory -= startup.bootMemory()
	for _, boot := range startup.boots {
		boot.close()
	}
	startup.boots = nil
}

func (x *snapshot) bootMemory() int64 { return memoryOf(slices.Collect(maps.Values(x.boots))) }

// adopt takes over the group of a boot that has ended. One entry of the tape stands for the whole boot, because a start-up has
// one snapshot for each name, and the boot has matched that.
func (s *Session) adopt(g *Group) {
	switch b := g.session; {
	case b.is(playing):
		s.ask("boot", sumOf(s, b.boot.name))
	case s.is(recording):
		s.refuse("a restart has no snapshot")
	case s.is(playing):
		s.mode = failed
	}
	if g.session = s; s.taping() {
		g.number, s.groups = uint64(len(s.groups)), append(s.groups, g)
	}
	for _, t := range g.threads {
		t.session = s
	}
}

// bootFailure says why a restart has made the run worthless, if one has.
func (s *Session) bootFailure() (why string, ok bool) {
	if s == nil {
		return "", false
	}
	if i := slices.IndexFunc(s.boots, func(b *Session) bool { return b.is(failed) }); i >= 0 {
		return s.boots[i].why, true
	}
	return "", false
}
