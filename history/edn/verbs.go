package edn

import (
	"cmp"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/jepsen"
)

// The operations on registers. Name is the register, and Text the value that was read or written,
// in this notation; that of a CompareAndSet is taken apart by Change.
const (
	RegisterRead  history.Kind = "register.read"
	RegisterWrite history.Kind = "register.write"
	CompareAndSet history.Kind = "register.cas"
)

// other begins the kinds of operations that mean nothing here; what follows is what they are called
// in the file.
const other = "edn."

// verbs are what operations are called in a file (:f), and what that is here. Of two names for one kind
// the first is written.
var verbs = []struct {
	f    string
	kind history.Kind
	on   string // what it is about, where a file does not say it
}{
	{":read", RegisterRead, "register"},
	{":write", RegisterWrite, "register"},
	{":cas", CompareAndSet, "register"},
	{":acquire", history.Acquire, "lock"},
	{":release", history.Release, "lock"},
	{":lock", history.Acquire, "lock"},
	{":unlock", history.Release, "lock"},
	{":read", history.EffectRead, ""}, // of a resource outside the service, which is a register to others
	{":write", history.EffectWrite, ""},
}

// meaning returns what an operation of a file is here.
func meaning(f string) (kind history.Kind, on string) {
	for _, v := range verbs {
		if v.f == f {
			return v.kind, v.on
		}
	}
	return history.Kind(other + strings.TrimPrefix(f, ":")), "it"
}

// verb returns what a kind is called in a file; "" if it has no place there.
func verb(kind history.Kind) string {
	for _, v := range verbs {
		if v.kind == kind {
			return v.f
		}
	}
	if f, ok := strings.CutPrefix(string(kind), other); ok {
		return ":" + f
	}
	return ""
}

// unnamed reports whether a name is what an operation is about where a file does not say it.
func unnamed(op *history.Op) bool {
	_, on := meaning(verb(op.Kind))
	return cmp.Or(op.Name, on) == on
}

// Change returns what must be there for a CompareAndSet, and what is there then: "3 -> 4".
func Change(text string) (before, after string) {
	parts, err := jepsen.ParseValues(text)
	if err != nil || len(parts) < 3 {
		return text, ""
	}
	return parts[0].String(), parts[2].String()
}
