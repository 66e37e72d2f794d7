package card

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Class is what can happen to a program, from easy to hard. What is promised under one class is promised
// under those before it, too: so that a guarantee reaches up to some class, and the card says to which.
type Class uint8

// The classes. The zero value is that of a run of which nobody said how hard it was.
const (
	Unclassified  Class = iota
	None                // clients do one thing after the other, and nothing goes wrong
	Interleavings       // they do things at the same time, and some things are slow
	LostReplies         // a connection breaks, and who asked does not know what came of it
	ServerCrash         // a process or its disk fails
	ShortCut            // hosts do not hear of each other, for less than a session takes to end
	SessionExpiry       // a session ends that its client still wants
	Pause               // a process stands still, and does not know
	ClockSkew           // clocks are wrong
	Beyond              // more than any service promises to survive
	classes             // how many there are
)

// names are the classes in JSON, and headings in two lines.
var names = [classes]struct{ name, top, bottom string }{
	Unclassified:  {"unclassified", "", ""},
	None:          {"none", "no", "fault"},
	Interleavings: {"interleavings", "delays,", "races"},
	LostReplies:   {"lost replies", "lost", "replies"},
	ServerCrash:   {"server crash", "process", "crash"}, // a client's too; the name in JSON is released
	ShortCut:      {"partition < timeout", "short", "partition"},
	SessionExpiry: {"session expiry", "session", "expiry"},
	Pause:         {"pause", "process", "pause"},
	ClockSkew:     {"clock skew", "clock", "skew"},
	Beyond:        {"beyond", "data", "loss"},
}

func (c Class) String() string { return names[c].name }

// MarshalText gives the JSON form, also of keys.
func (c Class) MarshalText() ([]byte, error) { return []byte(c.String()), nil }

// UnmarshalText reads it.
func (c *Class) UnmarshalText(b []byte) error {
	for i, n := range names {
		if n.name == string(b) {
			*c = Class(i)
			return nil
		}
	}
	return fmt.Errorf("card: %q is not a class of faults", b)
}

// kinds are the classes of faults. How long a partition lasts is not said here: what counts is
// whether a session has ended by it.
var kinds = map[fault.Kind]Class{
	fault.SlowLink: Interleavings, fault.Throttle: Interleavings, fault.SlowDisk: Interleavings, fault.SlowCPU: Interleavings, fault.Stall: Interleavings,
	fault.Refuse: LostReplies, fault.HalfOpen: LostReplies, fault.Reset: LostReplies,
	fault.Kill: ServerCrash, fault.Restart: ServerCrash, fault.PowerLoss: ServerCrash,
	fault.FailSync: ServerCrash, fault.FailWrite: ServerCrash, fault.Fill: ServerCrash, fault.Wipe: ServerCrash, fault.Rot: ServerCrash,
	fault.Isolate: ShortCut, fault.Cut: ShortCut, fault.OneWay: ShortCut,
	fault.Halves: ShortCut, fault.Bridge: ShortCut, fault.Ring: ShortCut, fault.Scatter: ShortCut,
	fault.Pause:     Pause,
	fault.ClockRate: ClockSkew, fault.ClockFreeze: ClockSkew, fault.ClockStep: ClockSkew, fault.ClockJump: ClockSkew,
}

// optionalKinds are the classes of the opt-in faults.
var optionalKinds = map[fault.Kind]Class{
	fault.DNSSlow: Interleavings, fault.DNSFail: ShortCut, fault.Move: ServerCrash, fault.Expire: SessionExpiry,
	fault.Redeploy: Beyond, fault.Restore: Beyond, fault.Hold: Interleavings, fault.QuietEnd: Interleavings,
	fault.SlowThread: Interleavings, fault.LostReply: LostReplies, fault.Stop: Interleavings,
	fault.Graceful: ServerCrash, fault.Upgrade: ServerCrash, fault.Rollback: ServerCrash,
}

// Hardest returns the class of the hardest that happened in a run: that was planned is not enough.
// Without the evidence, as of a run that could not go on, it is that of the faults alone.
func Hardest(log *history.Log, out *outcome.Outcome) Class {
	if out.Beyond {
		return Beyond
	}
	c := None
	for _, f := range out.Faults {
		if f.Mattered > 0 {
			for _, like := range fault.Kind(f.Kind).Like() {
				c = max(c, kinds[like], optionalKinds[like])
			}
		}
	}
	switch {
	case log == nil:
		return max(c, Interleavings)
	case c < SessionExpiry && expired(log):
		return SessionExpiry
	case c < LostReplies && unanswered(log):
		return LostReplies
	case c < Interleavings && overlapping(log):
		return Interleavings
	}
	return c
}

// expired reports whether a session ran out of time before all faults were over. Behind that
// programs are stopped, and their sessions end like that.
func expired(log *history.Log) bool {
	for i := range log.Facts {
		switch log.Facts[i].Kind {
		case history.SessionExpired:
			return true
		case history.Healed:
			return false
		}
	}
	return false
}

func unanswered(log *history.Log) bool {
	for i := range log.Ops {
		if log.Ops[i].Status == history.Unknown {
			return true
		}
	}
	return false
}

// overlapping reports whether two clients were at work at the same time. Operations are in the
// order of their calls.
func overlapping(log *history.Log) bool {
	busy := map[int]uint64{} // until when, by client
	for i := range log.Ops {
		op := &log.Ops[i]
		for client, until := range busy { //tidy:order-free any one of them is enough
			if client != op.Client && until > op.Call {
				return true
			}
		}
		busy[op.Client] = max(busy[op.Client], op.Return)
	}
	return false
}
