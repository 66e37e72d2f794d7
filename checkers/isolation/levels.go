package isolation

import (
	"fmt"
	"slices"
	"strings"
)

// Level is one of Adya's isolation levels.
type Level string

// The levels.
const (
	ReadCommitted      Level = "read-committed"
	SnapshotIsolation  Level = "snapshot-isolation"
	RepeatableRead     Level = "repeatable-read"
	Serializable       Level = "serializable"
	StrictSerializable Level = "strict-serializable"
)

// Levels lists the levels. Each forbids all that the one before it does. That holds only because there are no predicate
// reads here, which alone tell repeatable read from serializable.
func Levels() []Level {
	return []Level{ReadCommitted, SnapshotIsolation, RepeatableRead, Serializable, StrictSerializable}
}

// LevelNames lists the names of the levels.
func LevelNames() (names []string) {
	for _, l := range Levels() {
		names = append(names, string(l))
	}
	return names
}

// Validate returns an error unless l is one of Levels.
func (l Level) Validate() error {
	if slices.Contains(Levels(), l) {
		return nil
	}
	return fmt.Errorf("%q is not among %s", string(l), strings.Join(LevelNames(), ", "))
}

// Forbids reports whether a history with the anomaly violates the level.
func (l Level) Forbids(t Type) bool {
	if t.RealTime && !l.OrdersRealTime() || t.Session && !l.OrdersRealTime() && !l.OrdersSessions() {
		return false
	}
	return slices.Index(Levels(), l.unordered()) >= slices.Index(Levels(), kinds[t.Kind].forbiddenFrom)
}

// Kind is a kind of anomaly.
type Kind uint8

// The kinds, the gravest first.
const (
	Unwritten         Kind = iota // a read has a value that no transaction appended to the key
	Duplicate                     // a read has a value twice
	G1a                           // a read has a value of an aborted transaction
	IncompatibleOrder             // no order of a key's appends explains all reads
	Internal                      // a read contradicts its own transaction's appends
	G0                            // a cycle of ww edges
	G1b                           // a read ends at an append that is not its transaction's last to the key
	G1c                           // a cycle of ww and wr edges
	LostUpdate                    // two transactions read the same list, and both append to it
	GSingle                       // a cycle with one rw edge
	NonRepeatableRead             // a read contradicts an earlier one of its transaction; Elle counts it as internal
	GNonadjacent                  // a cycle with several rw edges, of which no two are in a row
	G2Item                        // a cycle with two rw edges in a row
)

var kinds = [...]struct {
	name          string
	forbiddenFrom Level
}{
	Unwritten:         {"unwritten-value", ReadCommitted},
	Duplicate:         {"duplicate-value", ReadCommitted},
	G1a:               {"G1a", ReadCommitted},
	IncompatibleOrder: {"incompatible-order", ReadCommitted},
	Internal:          {"internal", ReadCommitted},
	G0:                {"G0", ReadCommitted},
	G1b:               {"G1b", ReadCommitted},
	G1c:               {"G1c", ReadCommitted},
	LostUpdate:        {"lost-update", SnapshotIsolation},
	GSingle:           {"G-single", SnapshotIsolation},
	NonRepeatableRead: {"internal (non-repeatable read)", SnapshotIsolation},
	GNonadjacent:      {"G-nonadjacent", SnapshotIsolation},
	G2Item:            {"G2-item", RepeatableRead},
}

func (k Kind) String() string { return kinds[k].name }

// Type is a kind of anomaly, and whether its cycle needs an edge of real time or of a session.
type Type struct {
	Kind     Kind
	RealTime bool
	Session  bool
}

func (t Type) String() string {
	if t.RealTime {
		return t.Kind.String() + "-realtime"
	}
	if t.Session {
		return t.Kind.String() + "-process"
	}
	return t.Kind.String()
}

// ForbiddenFrom returns the weakest of Levels that forbids the anomaly.
func (t Type) ForbiddenFrom() Level {
	if t.RealTime || t.Session {
		return StrictSerializable
	}
	return kinds[t.Kind].forbiddenFrom
}

// Types lists the types that Check finds, those without real time first.
func Types() (all []Type) {
	for k := range kinds {
		all = append(all, Type{Kind: Kind(k)})
	}
	for _, k := range []Kind{G0, G1c, GSingle, GNonadjacent, G2Item} {
		all = append(all, Type{Kind: k, RealTime: true})
	}
	return all
}
