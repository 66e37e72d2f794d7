//go:build linux && (amd64 || arm64)

package tape

import (
	"errors"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// Thread is a child.Thread, whose methods have the same names. Those in this file let it run.
type Thread struct {
	child.Call
	Process *Process

	session *Session
	real    *child.Thread
	number  uint64 // in the session
	parked  bool
}

// stop is what a thread shows when it has run.
type stop struct {
	call         child.Call
	now          int64
	random       uint64
	parked, died bool
}

// runs is ask for a call after which the program may read its clock.
func (t *Thread) runs(what string, a, b uint64) (real bool) {
	return !t.session.taping() || t.session.ask(what, t.number, t.Process.group.sumOfClock(), a, b)
}

// stopped ends the entry of a call that has let the thread run. Err is that of the real thread, if there is one.
func (t *Thread) stopped(err error) error {
	s, clock := t.session, t.Process.group.Clock
	if s.is(recording) && err != nil && !errors.Is(err, child.ErrDied) {
		s.refuse(err.Error())
	}
	if t.real != nil {
		t.Call, t.parked = t.real.Call, t.real.Parked()
	}
	if !s.taping() {
		return err
	}
	x := stop{t.Call, clock.Now, clock.Random, t.parked, err != nil}
	keep(s, &x)
	switch t.Call, t.parked, clock.Now, clock.Random = x.call, x.parked, x.now, x.random; {
	case s.is(failed):
		return ErrFailed
	case x.died:
		return child.ErrDied
	}
	return nil
}

// Parked is child.Thread.Parked.
func (t *Thread) Parked() bool { return t.parked }

// Return is child.Thread.Return.
func (t *Thread) Return(result int64) (err error) {
	if t.runs("return", uint64(result), 0) {
		err = t.real.Return(result)
	}
	return t.stopped(err)
}

// Continue is child.Thread.Continue.
func (t *Thread) Continue() (err error) {
	if t.runs("continue", 0, 0) {
		err = t.real.Continue()
	}
	return t.stopped(err)
}

// Substitute is child.Thread.Substitute.
func (t *Thread) Substitute(c child.Call) (err error) {
	if t.runs("substitute", sumOf(t.session, c), 0) {
		err = t.real.Substitute(c)
	}
	return t.stopped(err)
}

// Redirect is child.Thread.Redirect.
func (t *Thread) Redirect(e child.Executable, arguments []uint64, environment uint64) (failed syscall.Errno, err error) {
	s := t.session
	sums := [...]uint64{sumOf(s, e.Path), uint64(e.NameRoom), s.sumOfBytes(e.Content), s.sumOfStrings(e.Before), s.sumOfBytes(child.Bytes(arguments))}
	if t.runs("redirect", sumOf(s, sums), environment) {
		failed, err = t.real.Redirect(e, arguments, environment)
	}
	keep(s, &failed)
	return failed, t.stopped(err)
}

// Exec is child.Thread.Exec.
func (t *Thread) Exec(random [16]byte, sharer *Process) (failed syscall.Errno, err error) {
	if sharer == nil {
		sharer = &Process{}
	}
	if t.runs("exec", sumOf(t.session, random), sharer.number) {
		failed, err = t.real.Exec(random, sharer.real)
	}
	keep(t.session, &failed)
	if err = t.stopped(err); err == nil && failed == 0 {
		t.Process.group.forget(func(o *Thread) bool { return o.Process == t.Process && o != t })
	}
	return failed, err
}

// Clone is child.Thread.Clone.
func (t *Thread) Clone(flags uint64) (born *Thread, failed syscall.Errno, err error) {
	var real *child.Thread
	if t.runs("clone", flags, 0) {
		real, failed, err = t.real.Clone(flags)
	}
	if failed != 0 && t.session.is(recording) { // that depends on the machine's load
		t.session.refuse("clone: " + failed.Error())
	}
	if err = t.stopped(err); err != nil || failed != 0 {
		return nil, failed, err
	}
	process := t.Process
	if flags&syscall.CLONE_THREAD == 0 {
		process = nil
	}
	if born = t.Process.group.newThread(process); real != nil {
		born.real, born.Process.real = real, real.Process
	}
	return born, 0, born.stopped(nil)
}

// Vfork is child.Thread.Vfork. What step does is on the tape between the two entries of this call.
func (t *Thread) Vfork(step func() (released bool)) (err error) {
	if t.runs("vfork", 0, 0) {
		err = t.real.Vfork(step)
	} else {
		step()
	}
	t.session.ask("end of vfork", t.number)
	return t.stopped(err)
}

// Exit is child.Thread.Exit.
func (t *Thread) Exit(cleared uint64, other *Thread) {
	if other == nil {
		other = &Thread{}
	}
	if t.session.ask("exit", t.number, cleared) {
		t.real.Exit(cleared, other.real)
	}
	t.Process.group.forget(func(o *Thread) bool { return o == t })
}

// ExitGroup is child.Thread.ExitGroup.
func (t *Thread) ExitGroup() {
	if t.session.ask("exit group", t.number) {
		t.real.ExitGroup()
	}
	t.Process.group.forget(func(o *Thread) bool { return o.Process == t.Process })
}
