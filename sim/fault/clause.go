package fault

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
)

// Clause is one fault: what, to whom, when, for how long.
type Clause struct {
	Kind  Kind       `json:"kind"`
	Who   Who        `json:"who"`
	At    clock.Span `json:"at"`              // since the start of the run, or since the system was ready
	For   clock.Span `json:"for,omitempty"`   // Time: not of kinds that happen at one instant, except a one-sided Reset
	Extra clock.Span `json:"extra,omitempty"` // Delay
	Stage string     `json:"stage,omitempty"` // OneStage
	// On, if set, delays the beginning until the Nth time after At that this happens. Of
	// says at whom; unset, it is the client that the fault selects, or anybody.
	On  string `json:"on,omitempty"`
	Nth int    `json:"nth,omitempty"`
	Of  Who    `json:"of,omitzero"`
	// Request narrows OnRequest, OnReplying, OnReply or a hold to one class of ZooKeeper requests: an operation with the shape of its
	// path, as in "delete:/lock/*", or "#3" for the third class that appears in the run. A Reset of that client then always
	// loses the request at OnRequest, and the reply at OnReplying. Except for a hold, it can also be a step: a class with the reply
	// that led to it, as in "exists:/lock=own;delete:/lock".
	Request string `json:"request,omitempty"`
	// Before, if set, is when the fault stops waiting for its trigger. It counts like At.
	Before clock.Span `json:"before,omitempty"`

	Shift     Signed `json:"shift,omitempty"`     // Shift
	Percent   int    `json:"percent,omitempty"`   // Percent
	Bandwidth int    `json:"bandwidth,omitempty"` // Bandwidth, in bytes per second

	// Scaled says that For was drawn around the plan's session timeout. If clients have been granted other session
	// timeouts or leases when the fault begins, it lasts longer or shorter by the same factor.
	Scaled bool `json:"scaled,omitempty"`
	// AtMost, if set, is the length beyond which a scaled fault does not grow.
	AtMost clock.Span `json:"at_most,omitempty"`

	// UntilTakeover ends a fault on OnAcquire or OnStaying as soon as another guest declares that lock or leadership. For is its limit,
	// and the time for faults is extended for it.
	UntilTakeover bool `json:"until_takeover,omitempty"`

	// UntilIdle ends a Hold when the other clients have not written for a third of For, and not at their first conflict.
	UntilIdle bool `json:"until_idle,omitempty"`

	// Side is Dialer or Acceptor, for a Reset without a time that reaches only this end of each connection. The other end
	// learns of it when it writes, or sends a keep-alive probe.
	Side string `json:"side,omitempty"`

	// Point and Visit say where a SlowThread waits: at a method and what that is about to do, as in "Gate.pass:monitor", when
	// the host's threads come there for that time. Visits count from the earliest At of the host's slow threads.
	// They also name the write of a LostReply.
	Point string `json:"point,omitempty"`
	Visit int    `json:"visit,omitempty"`

	// The parts of a Stop, as kinds that are joined by "+".
	With   string     `json:"with,omitempty"`   // for the stopped client
	Rival  string     `json:"rival,omitempty"`  // for the other client that has written last
	Rivals string     `json:"rivals,omitempty"` // for all other clients
	After  clock.Span `json:"after,omitempty"`  // from the trigger until the parts of the rivals; see also Graceful

	// Order is LeaderFirst or LeaderLast, for a graceful restart. Its AtMost shortens the grace period.
	Order string `json:"order,omitempty"`
	// UntilExit keeps a graceful restart from killing a process that outlasts its grace period. All faults then end, the
	// process loses its clients, and it hangs if it still runs two minutes later.
	UntilExit bool `json:"until_exit,omitempty"`
	// Surge makes a graceful restart start the next instance first, on a new host. For is then how long both run once that is ready.
	Surge bool `json:"surge,omitempty"`

	// Pattern names the pattern or the strategy that drew the fault; a custom fault has none. It changes no event of a run, and
	// is no part of the text form.
	Pattern string `json:"pattern,omitempty"`
}

// The values of Clause.Side.
const (
	Dialer   = "dialer"
	Acceptor = "acceptor"
)

func (c Clause) validateSide() error {
	switch {
	case c.Side == "":
	case c.Side != Dialer && c.Side != Acceptor:
		return fmt.Errorf("%s: side is %q; it must be %s or %s", c.Kind, c.Side, Dialer, Acceptor)
	case c.Kind != Reset || c.For != 0:
		return fmt.Errorf("%s: only a reset without a time takes a side", c.Kind)
	case c.Request != "" || c.On == OnSending || c.On == OnReceiving || c.On == OnReply:
		return fmt.Errorf("%s: a reset at a message or a class of requests reaches both ends, and takes no side", c.Kind)
	}
	return nil
}

// says returns the parameters that the clause has.
func (c Clause) says() (p Params) {
	for _, x := range []struct {
		param Params
		there bool
	}{
		{Time, c.For != 0}, {Delay, c.Extra != 0}, {Shift, c.Shift != 0},
		{Percent, c.Percent != 0}, {Bandwidth, c.Bandwidth != 0}, {OneStage, c.Stage != ""},
	} {
		if x.there {
			p |= x.param
		}
	}
	return p
}

// Validate says what is wrong with a clause, if anything is.
func (c Clause) Validate() error {
	i, ok := Describe(c.Kind)
	if c.Kind.Foreign() {
		return c.validateTrigger()
	}
	if !ok {
		return fmt.Errorf("no fault is called %q; see: zoobreak list faults", c.Kind)
	}
	if err := i.admit(c.Who); err != nil {
		return err
	}
	if err := c.validateTrigger(); err != nil {
		return err
	}
	if err := cmp.Or(c.validateCrashPoint(), c.validateSide(), c.validateSlowThread(), c.validateLostReply(), c.validateStop(), c.validateGraceful()); err != nil {
		return err
	}
	if e, _ := event(c.On); c.Who.Kind == "it" && e.By&i.Can == 0 {
		return i.admit(map[Targets]Who{AServer: Leader(), AClient: Client(1)}[e.By])
	}
	return i.admitParams(c)
}

// admit says why the kind cannot happen to whom a selector selects.
func (i Info) admit(who Who) error {
	if who.Kind == "link" && who.Link.A == who.Link.B {
		return fmt.Errorf("%s: a link has two ends", i.Kind)
	}
	if who == LeaderAndClients() && i.Kind != Isolate {
		return fmt.Errorf("%s cannot happen to %v; only %s can", i.Kind, who, Isolate)
	}
	if who == NewLeader() || who == Restarted() || who == Upgraded() {
		return fmt.Errorf("%s: only a trigger takes %v; write: on netwrite of %v 1 ... %s it", i.Kind, who, who, i.Kind)
	}
	if who.targets()&i.Can != 0 {
		return nil
	}
	whom := map[Targets]string{
		AServer: "a server", AClient: "a client", ALink: "a link", Group: "several servers", Ensemble: "all servers at once",
	}[who.targets()]
	if whom == "" {
		return fmt.Errorf("%s: the target (who) is missing", i.Kind)
	}
	return fmt.Errorf("%s cannot happen to %s", i.Kind, whom)
}

// paramNames says, for each parameter, how it is written.
var paramNames = []struct {
	Param Params
	Name  string
	Form  string
}{
	{Time, "a time", "for 2s"},
	{Delay, "an extra time", "by 50ms"},
	{Shift, "a shift", "by -2s"},
	{Percent, "a percentage", "to 150%"},
	{Bandwidth, "a bandwidth", "to 2000B/s"},
	{OneStage, "a stage", "stage commit"},
}

// maxPercent is more than any clock does that somebody would call one.
const maxPercent = 10_000

// admitParams says which parameter is missing, and which is one too many.
func (i Info) admitParams(c Clause) error {
	says := c.says()
	if c.Kind == Reset { // a time is optional, and makes it one-sided
		says &^= Time
	}
	if c.Kind.IsGraceful() { // both are optional
		says &^= Time | Delay
	}
	if c.Kind == Stop && !c.needsTime() {
		says |= Time
	}
	if c.Kind == SlowThread { // see validateSlowThread
		says &^= Percent
	}
	for _, p := range paramNames {
		switch {
		case i.Takes&p.Param != 0 && says&p.Param == 0:
			return fmt.Errorf("%s needs %s: %s", i.Kind, p.Name, p.Form)
		case i.Takes&p.Param == 0 && says&p.Param != 0:
			return fmt.Errorf("%s does not take %s (%s)", i.Kind, p.Name, p.Form)
		}
	}
	if c.Scaled && c.For == 0 {
		return fmt.Errorf("%s: only a fault with a time can be scaled", i.Kind)
	}
	if c.Percent > maxPercent {
		return fmt.Errorf("%s to %d%%: at most %d%%", i.Kind, c.Percent, maxPercent)
	}
	if c.For < 0 || c.Before < 0 || c.AtMost < 0 || c.Extra < 0 || c.Percent < 0 || c.Bandwidth < 0 {
		return fmt.Errorf("%s: a time, a percentage or a bandwidth must be positive", i.Kind)
	}
	if len(strings.Fields(c.Stage)) > 1 || strings.TrimSpace(c.Stage) != c.Stage {
		return fmt.Errorf("%s: stage %q is not one word", i.Kind, c.Stage)
	}
	return nil
}

// NeedsOwnClient reports whether the clause is about a client, and of a kind that happens
// only to processes of ours.
func (c Clause) NeedsOwnClient() bool {
	i, _ := Describe(c.Kind)
	e, _ := event(c.On)
	for _, k := range c.partKinds() {
		part, _ := Describe(k)
		i.Can |= part.Can & Own
	}
	return i.Can&Own != 0 && (c.Who.Kind == "client" || c.Who.Kind == "it" && (e.By == AClient || c.Of.Kind == "client"))
}
