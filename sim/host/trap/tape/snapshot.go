//go:build linux && (amd64 || arm64)

package tape

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// snapshot is a world of real processes at the end of a tape.
type snapshot struct {
	lineage
	tape      reel
	templates []*child.Template // of each group that the tape starts; nil if it had been closed
	files     []*savedFile      // likewise, of each memory file

	boots map[string]*snapshot // of a start-up, by name
}

// Branch is called where the start-up ends, and reports whether the run may go on. See Reach.
func (s *Session) Branch() bool { return s.Reach(0) }

// Reach ends the tape, unless that is of a checkpoint at a later time. It is called between two events of the kernel, and
// reports whether the run may go on. A recording becomes a snapshot, if it can. Either way the run goes on with copies of the
// templates, so the run that makes a snapshot is like those that use it.
func (s *Session) Reach(at time.Duration) bool {
	if s == nil {
		return true
	}
	switch s.branched = true; {
	case s.is(recording):
		if s.freeze(at); s.mode == playing {
			s.cache.add(s.snapshot)
			s.restore()
		}
	case s.is(playing) && at < s.snapshot.at:
	case s.is(playing) && s.tape.size > 0:
		s.mode = failed
	case s.is(playing):
		if s.restore(); s.mode == live {
			s.cache.restored(s.snapshot)
		}
	}
	if s.is(live) && s.snapshot != nil && at < s.shared && s.cache.mayExtend(s.snapshot) {
		s.mode, s.tape = recording, s.snapshot.tape.continued()
	}
	return !s.is(failed)
}

// Next returns the time of the checkpoint that a run which has branched is to begin from, or to make. There it must call
// Reach, unless it calls Forgo.
func (s *Session) Next() (at time.Duration, ok bool) {
	switch {
	case s.is(playing):
		return s.snapshot.at, true
	case s.is(recording):
		return s.shared, true
	}
	return 0, false
}

// Forgo gives up the next checkpoint, and reports whether the run may go on.
func (s *Session) Forgo() bool {
	if s.is(playing) {
		s.mode = failed
		return false
	}
	s.mode, s.tape = live, reel{}
	return true
}

// freeze leaves the session at the end of the tape of a new snapshot, or else live or failed.
func (s *Session) freeze(at time.Duration) {
	x, err := s.prepareSnapshot(at)
	if err != nil {
		s.refuse(err.Error())
		return
	}
	for _, g := range s.groups {
		g.real = nil
	}
	for i, f := range s.files {
		f.saved = x.files[i]
	}
	for _, m := range x.templates {
		if m == nil {
			continue
		}
		x.memory -= m.Memory()
		if err := m.Freeze(); err != nil {
			s.spoil(x, "no snapshot can be made: "+err.Error())
			s.cache.add(x) // the groups still read its clock pages
			return
		}
		x.memory += m.Memory()
	}
	s.mode, s.tape, s.snapshot = playing, reel{}, x
}

// prepareSnapshot changes nothing.
func (s *Session) prepareSnapshot(at time.Duration) (*snapshot, error) {
	x := &snapshot{tape: s.tape, templates: make([]*child.Template, len(s.groups))}
	x.lineage = lineage{key: s.key, parent: s.snapshot, at: at, memory: s.tape.allocated}
	var private []child.Mapping
	for i, g := range s.groups {
		if g.real == nil {
			continue
		}
		m, err := g.newTemplate()
		if err != nil {
			return nil, err
		}
		x.templates[i], x.memory, private = m, x.memory+m.Memory(), append(private, m.PrivateFiles()...)
	}
	for _, f := range s.files {
		isPrivate := slices.ContainsFunc(private, func(m child.Mapping) bool { return m.Inode == f.inode })
		if f.real != nil && f.saved != nil && (isPrivate || f.saved.private) { // resetting it for one would damage the other
			return nil, errors.New("an earlier snapshot shares a file that is mapped privately")
		}
		x.files = append(x.files, f.save(x, isPrivate))
	}
	if most := s.cache.maxMemory(); memoryOf(x.ancestry()) > most {
		return nil, fmt.Errorf("the processes use more than %d MiB", most>>20)
	}
	return x, nil
}

// restore gives the groups and their threads real processes.
func (s *Session) restore() {
	x := s.snapshot
	err := x.resetFiles()
	for i := 0; i < len(s.groups) && err == nil; i++ {
		if x.templates[i] != nil {
			err = s.groups[i].attach(x.templates[i])
		}
	}
	if s.mode = live; err != nil {
		s.spoil(x, "the snapshot cannot be restored: "+err.Error())
	}
}

// spoil fails the session, whose processes are lost with the snapshot.
func (s *Session) spoil(x *snapshot, why string) {
	if s.mode, s.why, x.spoiled = failed, why, true; x.parent != nil {
		s.cache.unfit = x.key
	}
}

func (g *Group) newTemplate() (*child.Template, error) {
	threads := make([]*child.Thread, len(g.threads))
	for i, t := range g.threads {
		threads[i] = t.real
	}
	return child.NewTemplate(g.real, threads)
}

func (g *Group) attach(m *child.Template) error {
	real, threads, err := m.Copy()
	if err != nil {
		return err
	}
	g.real, real.MayGoOn = real, g.mayGoOn
	for i, t := range g.threads {
		t.real, t.Process.real = threads[i], threads[i].Process
	}
	return nil
}

func (x *snapshot) close() {
	for _, m := range x.templates {
		if m != nil {
			m.Close()
		}
	}
	for _, f := range x.files {
		if f != nil && !f.borrowed {
			f.real.Close()
		}
	}
	for _, boot := range x.boots {
		boot.close()
	}
}
