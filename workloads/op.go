package workloads

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/wire"
)

// Op is one operation that a client carries out, as plans keep it. Each is explicit, so
// that taking one away changes no other.
type Op struct {
	Client int        `json:"client"`
	At     clock.Span `json:"at"` // not before, since the start of the run
	Do     string     `json:"do"` // create, ephemeral, sequential, set, delete, get, sync, reconfig; or lock; or one of Raw, or Programmed
	Path   wire.Path  `json:"path,omitempty"`
	Value  string     `json:"value,omitempty"`  // create, ephemeral, sequential, set; reconfig: see Reconfig; lock.turn: its counter
	For    clock.Span `json:"for,omitempty"`    // lock, and programs: how long what was gained is kept; move: the session timeout to ask for from then on
	Within clock.Span `json:"within,omitempty"` // programs: when to give up what has not come about; 0 is never
	Cancel bool       `json:"cancel,omitempty"` // programs: the context is canceled at that time, and has no deadline
	Finish clock.Span `json:"finish,omitempty"` // programs: when to give up the call that releases what was gained; 0 is never
	Send   []Send     `json:"send,omitempty"`   // send, resend, close: requests that leave as one write
	// Again, in the api-* scenarios of recipes, also uses what the previous operation gave back.
	Again bool `json:"again,omitempty"`
	// Inject, in the same scenarios, makes requests of the recipe fail.
	Inject []Injection `json:"inject,omitempty"`
	// Args are the arguments of a custom service's operation, which Do names.
	Args history.JSON `json:"args,omitempty"`
}

// Raw are the verbs of clients that speak the protocol by themselves (workloads/wire): send
// requests, add a user to who the client is, go to another server, close the session (and
// send requests behind that, which come too late) and begin another, or forget the session,
// which is left to expire, and begin another. To resend is to send requests, to go to another
// server at once, and to ask the same there, numbered alike. To guess is to ask another server
// for the session with a wrong password. sasl reconnects with one of the Logins.
func (o Op) Raw() bool {
	switch o.Do {
	case "send", "resend", "auth", "move", "close", "forget", "guess", "sasl":
		return true
	}
	return false
}

// Programmed reports whether the operation is of a program (Program), which alone knows what
// it means.
func (o Op) Programmed() bool { return strings.Contains(o.Do, ".") }

// Validate says what is wrong with the operation, if anything is.
func (o Op) Validate() error {
	if o.Args != "" {
		return fmt.Errorf("%s: only the operations of a custom service have args", o.Do)
	}
	if !o.Programmed() && (o.Again || len(o.Inject) > 0) {
		return fmt.Errorf("%s: only the operations of a program have again or inject", o.Do)
	}
	for i, x := range o.Inject {
		if err := x.validate(); err != nil {
			return fmt.Errorf("inject[%d]: %w", i, err)
		}
	}
	if o.Raw() {
		return o.validateRaw()
	}
	if o.Programmed() {
		if len(o.Send) > 0 {
			return fmt.Errorf("%s: it cannot send anything", o.Do)
		}
		return nil
	}
	switch o.Do {
	case "reconfig":
		_, err := Reconfig(o.Value)
		return err
	case "create", "ephemeral", "sequential", "set", "delete", "get", "sync", "lock":
	default:
		return fmt.Errorf("do is %q; it must be create, ephemeral, sequential, set, delete, get, sync, reconfig or lock, or send, resend, auth, move, close or forget", o.Do)
	}
	if len(o.Path) < 2 || o.Path[0] != '/' {
		return fmt.Errorf("path is %q; it must be absolute and not the root", o.Path)
	}
	return nil
}

func (o Op) sends() bool { return o.Do == "send" || o.Do == "resend" }

func (o Op) validateRaw() error {
	switch {
	case o.Do == "sasl" && !slices.Contains(Logins(), o.Value):
		return fmt.Errorf("sasl: value is %q; it must be one of %s", o.Value, strings.Join(Logins(), ", "))
	case o.sends() && len(o.Send) == 0:
		return fmt.Errorf("%s: there is nothing to send", o.Do)
	case !o.sends() && o.Do != "close" && len(o.Send) > 0:
		return fmt.Errorf("%s: it cannot send anything", o.Do)
	}
	for i, s := range o.Send {
		if err := s.validate(); err != nil {
			return fmt.Errorf("send[%d]: %w", i, err)
		}
	}
	return nil
}

// DrawLocks draws count turns under one lock for one client, spread over a time.
func DrawLocks(key rng.Key, client, count int, over time.Duration) []Op {
	ops := make([]Op, count)
	for i := range ops {
		k := key.Int(uint64(i))
		at := int64(over)*int64(i)/int64(count) + k.Of("at").Between(0, int64(over)/int64(count))
		ops[i] = Op{
			Client: client, Do: "lock", Path: "/lock",
			At:  wholeMillis(at),
			For: wholeMillis(k.Of("for").Between(10e6, 300e6)),
		}
		if k.Of("long").Chance(1, longJob) {
			ops[i].For = wholeMillis(k.Of("longer").Between(1e9, 6e9))
		}
	}
	return ops
}

// longJob: one turn in so many takes seconds, which may be longer than a session lives.
const longJob = 15

// wholeMillis cuts a span to milliseconds: plans are read by people.
func wholeMillis(ns int64) clock.Span { return clock.Span(ns / 1e6 * 1e6) }
