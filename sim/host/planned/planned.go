package planned

import "strings"

// Prefix begins the name of an operation that only the program understands. Plans do not validate its other fields.
const Prefix = "program:"

// IsOwn reports whether an operation's name has the Prefix.
func IsOwn(name string) bool { return strings.HasPrefix(name, Prefix) }

// Table has the operations of each client's current incarnation, at its number less one.
// The driver sets an entry before it starts that incarnation.
type Table[Op any] [][]Op
