package guest

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// Misused is the kind of set-up error for a call that cannot work where a program makes it.
const Misused history.SetupKind = "misuse"

// visit says that the driver is inside the function of a Query or an Effect. It then cannot serve a request, because that would
// wait for the driver itself. Guests read the flag only while it is false, and an atomic one would change their schedules.
type visit struct{ isUnderWay, hasBeen bool }

//go:norace
func (v *visit) set(on bool) { v.isUnderWay, v.hasBeen = on, true }

//go:norace
func (v *visit) is() bool { return v.isUnderWay }

// blockedVisit is the panic that leaves such a function.
type blockedVisit struct{ at callers }

// refuseWait is called before a request for which the caller would wait.
func (v *visit) refuseWait() {
	if v.is() {
		panic(blockedVisit{takeCallers()})
	}
}

// visiting wraps the function of a Query or an Effect, so that a call which would wait in it ends the run.
func (b *Bubble) visiting(p *Process, do func() error) func() error {
	if do == nil {
		return nil
	}
	return func() (err error) {
		b.visit.set(true)
		defer b.visit.set(false)
		defer func() {
			if cause := recover(); cause != nil {
				err = b.endVisit(p, cause)
			}
		}()
		return do()
	}
}

func (b *Bubble) endVisit(p *Process, cause any) error {
	blocked, isOurs := cause.(blockedVisit)
	if !isOurs {
		panic(cause)
	}
	frames := blocked.at.frames()
	caller := frames[max(0, slices.IndexFunc(frames, func(f frame) bool { return !f.ours() && f.origin() != history.InSimulator }))]
	const text = "makes a call that waits, at %s, inside the function of p.Query or p.Effect; make that call before or after"
	err := &history.SetupError{Kind: Misused, Process: p.spec.Name, Cause: fmt.Sprintf(text, caller.place())}
	b.inbox.fail(err)
	return err
}
