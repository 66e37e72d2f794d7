package faults

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// Kind is a kind of fault.
type Kind string

// The kinds.
const (
	// LoseReply: an operation takes effect, and instead of its reply the client sees its
	// connection end.
	LoseReply Kind = "lose-reply"
	// DelayWatch: a watch event comes late, and what the server sends to that client behind
	// it comes behind it. Would the event alone be late, a client could read the change
	// before it hears of it, which no ZooKeeper lets happen.
	DelayWatch Kind = "delay-watch"
)

// Spec says what a fault waits for and what it does. What is zero is left open.
type Spec struct {
	Kind Kind `json:"kind"`
	// Op is the operation whose reply is lost, by its name in the protocol. "create" and
	// "getChildren" are all their forms, "createSession" is the handshake of a new session,
	// "*" everything but pings.
	Op string `json:"op,omitempty"`
	// Path is where: * is any text without a slash, ** any text. A sequential node also has
	// the path that it was given, and a multi those of all its operations.
	Path string `json:"path,omitempty"`
	// Session is whose; 0 is anybody's.
	Session wire.SessionID `json:"-"`
	// Nth is which one of those that match, counted from 1, over all clients.
	Nth int `json:"nth,omitempty"`
	// Times is how many, one after the other; 0 is once.
	Times int `json:"times,omitempty"`
	// Delay is how late an event comes.
	Delay clock.Span `json:"delay,omitempty"`
}

// families are the operations that have several forms.
var families = map[string][]wire.OpCode{
	"create":      {wire.OpCreate, wire.OpCreate2, wire.OpCreateContainer, wire.OpCreateTTL},
	"getChildren": {wire.OpGetChildren, wire.OpGetChildren2},
	"setWatches":  {wire.OpSetWatches, wire.OpSetWatches2},
}

// operations are the names that Op can be.
func operations() []string {
	names := map[string]bool{"*": true}
	for code := wire.OpCloseSession; code <= wire.OpWhoAmI; code++ {
		if code.Known() && code != wire.OpDeleteContainer {
			names[code.String()] = true
		}
	}
	return slices.Sorted(maps.Keys(names))
}

// complete puts the defaults in, or says what cannot be.
func (s Spec) complete() (Spec, error) {
	if s.Nth == 0 {
		s.Nth = 1
	}
	if s.Times == 0 {
		s.Times = 1
	}
	switch {
	case s.Kind != LoseReply && s.Kind != DelayWatch:
		return s, fmt.Errorf("faults: there is no kind %q; there are %s and %s", s.Kind, LoseReply, DelayWatch)
	case s.Nth < 0:
		return s, fmt.Errorf("faults: %s: nth is %d, and is counted from 1", s.Kind, s.Nth)
	case s.Times < 0:
		return s, fmt.Errorf("faults: %s: times is %d, and must be at least 1", s.Kind, s.Times)
	case s.Path != "" && s.Path[0] != '/':
		return s, fmt.Errorf("faults: %s: the path %q does not begin with a slash", s.Kind, s.Path)
	case s.Kind == LoseReply && !slices.Contains(operations(), s.Op):
		return s, fmt.Errorf("faults: %s: there is no operation %q; there are %s", s.Kind, s.Op, strings.Join(operations(), ", "))
	case s.Kind == LoseReply && s.Delay != 0:
		return s, fmt.Errorf("faults: %s: a reply that is lost has no delay", s.Kind)
	case s.Kind == DelayWatch && s.Delay <= 0:
		return s, fmt.Errorf("faults: %s: the delay is %v, and must be positive", s.Kind, s.Delay)
	case s.Kind == DelayWatch && s.Op != "":
		return s, fmt.Errorf("faults: %s: a watch event has no operation, but %q is given", s.Kind, s.Op)
	}
	return s, nil
}

// String is what to call the fault: "lose-reply create /lock/*".
func (s Spec) String() string {
	words := []string{string(s.Kind)}
	for _, w := range []string{s.Op, s.Path} {
		if w != "" {
			words = append(words, w)
		}
	}
	if s.Delay > 0 {
		words = append(words, "by "+s.Delay.String())
	}
	if s.Session != 0 {
		words = append(words, fmt.Sprintf("of %v", s.Session))
	}
	if s.Nth > 1 {
		words = append(words, fmt.Sprintf("nth %d", s.Nth))
	}
	if s.Times > 1 {
		words = append(words, fmt.Sprintf("times %d", s.Times))
	}
	return strings.Join(words, " ")
}

// pattern reads Path.
func (s Spec) pattern() *regexp.Regexp {
	if s.Path == "" {
		return nil
	}
	var text strings.Builder
	for i, far := range strings.Split(s.Path, "**") {
		if i > 0 {
			text.WriteString(".*")
		}
		for j, part := range strings.Split(far, "*") {
			if j > 0 {
				text.WriteString("[^/]*")
			}
			text.WriteString(regexp.QuoteMeta(part))
		}
	}
	return regexp.MustCompile("(?s)^" + text.String() + "$")
}
