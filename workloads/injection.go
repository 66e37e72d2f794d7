package workloads

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Injection makes one request of a recipe fail, between the recipe and its client. A network fault seldom meets a given request,
// and an ACL usually refuses only the first of a call. An injection reaches the error handling of each.
type Injection struct {
	// Nth counts the requests of the client's recipes, from 1 at the start of the operation.
	Nth  int           `json:"nth"`
	Kind InjectionKind `json:"kind"`
	For  clock.Span    `json:"for,omitempty"` // throttle: for how long all later requests fail too; delay: for how long it waits
	// Call, if set, makes Nth count from the start of that call of the operation. In a turn under a lock, 2 is the release.
	Call int `json:"call,omitempty"`
}

// InjectionKind says how a request fails.
type InjectionKind string

// The kinds of Injection. A read has no effect, so it is simply lost where a write would be carried out.
const (
	Refuse      InjectionKind = "refuse"       // an ACL refuses it
	Throttle    InjectionKind = "throttle"     // the server is too busy for it
	LoseRequest InjectionKind = "lose-request" // the connection breaks before it is carried out
	LoseReply   InjectionKind = "lose-reply"   // the connection breaks after it is carried out
	Resend      InjectionKind = "resend"       // the same, and the client sends it again by itself
	Delay       InjectionKind = "delay"        // it is sent late, so that other clients act between it and the one before
)

// InjectionKinds returns all kinds.
func InjectionKinds() []InjectionKind {
	return []InjectionKind{Refuse, Throttle, LoseRequest, LoseReply, Resend, Delay, recorded.GiveUp}
}

// Lasts reports whether an injection of the kind has a For.
func (k InjectionKind) Lasts() bool { return k == Throttle || k == Delay || k == recorded.GiveUp }

// LongestInjection keeps injections well below the time limits of the checkers.
const LongestInjection = 250 * time.Millisecond

func (i Injection) validate() error {
	switch {
	case i.Nth < 1:
		return fmt.Errorf("nth is %d; it must be at least 1", i.Nth)
	case i.Call < 0:
		return fmt.Errorf("call is %d; calls count from 1", i.Call)
	case !slices.Contains(InjectionKinds(), i.Kind):
		return fmt.Errorf("kind is %q; it must be one of %q", i.Kind, InjectionKinds())
	case i.For != 0 && !i.Kind.Lasts():
		return fmt.Errorf("for is %s; the kind %s has none", time.Duration(i.For), i.Kind)
	case i.For < 0 || time.Duration(i.For) > LongestInjection:
		return fmt.Errorf("for is %s; it must be 0 to %s", time.Duration(i.For), LongestInjection)
	}
	return nil
}
