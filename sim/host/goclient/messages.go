package goclient

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

// Env is set in the environment of such a client.
const Env = "ZOOBREAK_GO_CLIENT"

// CannotCross is the kind of set-up error with which a run ends if a client uses the memory of others.
const CannotCross history.SetupKind = "needs-shared-memory"

// MissedHunt is the kind of set-up error with which a run ends if a client's test ends before it calls Hunt.
const MissedHunt history.SetupKind = "hunt-not-reached"

// Message is what a client tells the simulator. One field is set, except that Ready comes with Failed if the test has failed by then.
type Message struct {
	Ready    bool   `json:",omitempty"` // it waits for its Greeting
	AsksTime bool   `json:",omitempty"` // it waits for an Order with Elapsed
	Returned bool   `json:",omitempty"` // its program has
	Panicked string `json:",omitempty"` // the value and the stack of its program's panic
	Failed   *Log   `json:",omitempty"` // an assertion has failed
	Raced    string `json:",omitempty"` // the report of the race detector

	Variables []string `json:",omitempty"` // its program has set them, and they may be secrets; each is NAME=VALUE

	Spins []history.Site `json:",omitempty"` // the stack of a goroutine that loops without blocking

	Warning *history.Warning    `json:",omitempty"`
	Refused *history.SetupError `json:",omitempty"` // the test cannot run so

	// These answer the orders with the same names.
	CleanedUp bool    `json:",omitempty"`
	Census    *Census `json:",omitempty"`
}

// Log is what a test has logged together with a failure. It may be empty.
type Log struct{ Text string }

// Census has the goroutines that a program has started, and its own.
type Census struct{ Groups []*history.Group }

// Order is what the simulator tells a client. One field is set.
type Order struct {
	Greeting *Greeting      `json:",omitempty"`
	Elapsed  *time.Duration `json:",omitempty"`
	Stop     bool           `json:",omitempty"` // Running is false from now on
	CleanUp  time.Duration  `json:",omitempty"` // it is to run the test's cleanups, and give each so long
	Census   bool           `json:",omitempty"`
}

// Greeting lets an incarnation begin its program.
type Greeting struct {
	Index, Life    int
	Name           string
	Servers, Hosts []string
	Seed           rng.Key
	Ops            json.RawMessage // the list of those that the plan has left for it
	Stopped        bool            // it begins after the order to stop
	Elapsed        time.Duration
	Period         time.Duration // the length of each of the history.Periods
}

const messagePrefix = lines.Prefix + "go-client "

func (m Message) line() string {
	text, _ := json.Marshal(m) // all its types encode
	return messagePrefix + string(text)
}

// ParseMessage reports whether a line of output is a message.
func ParseMessage(line string) (m Message, ok bool) {
	text, ok := strings.CutPrefix(line, messagePrefix)
	ok = ok && json.Unmarshal([]byte(text), &m) == nil
	return m, ok
}

// Line returns the order as a line of input, without its end. Unlike the answer of a counter, it begins with a brace.
func (o Order) Line() string {
	text, _ := json.Marshal(o) // the operations come from a plan, which is JSON
	return string(text)
}

func parseOrder(line string) (o Order, ok bool) {
	ok = strings.HasPrefix(line, "{") && json.Unmarshal([]byte(line), &o) == nil
	return o, ok
}
