package fault

import "fmt"

// The kinds that reorder the requests of ZooKeeper's clients. Both need the trigger OnRacing.
const (
	// Hold delays a request until a conflicting request of another client has been answered, for at most For and
	// less than half a session.
	Hold Kind = "hold"
	// QuietEnd is a Hold that then tells the other clients to stop, and lasts until they have exited or been silent for For,
	// within the same limit. The time for faults ends with it.
	QuietEnd Kind = "quietend"
)

// The events of races between ZooKeeper's clients.
const (
	OnRacing   = "racing"
	OnOutdated = "outdated"
)

func (k Kind) holdsRequest() bool { return k == Hold || k == QuietEnd }

func (c Clause) validateHold() error {
	if c.Kind.holdsRequest() && (c.On != OnRacing || c.Who != It()) {
		return fmt.Errorf("%s happens to the request that triggers it; write: on racing of client 1 3 for 1s %[1]s it", c.Kind)
	}
	if c.UntilIdle && c.Kind != Hold {
		return fmt.Errorf("%s: only a hold can last until idle; write: on racing 1 for 2s until idle hold it", c.Kind)
	}
	return nil
}

func (c Clause) validateTakeover() error {
	ofHolder := c.On == OnAcquire || c.On == OnStaying
	if c.UntilTakeover && (!ofHolder || c.Who != It() || c.For == 0) {
		return fmt.Errorf("%s: a takeover needs a holder and a time limit; write: on acquire 1 for 1m until takeover cut it", c.Kind)
	}
	return nil
}
