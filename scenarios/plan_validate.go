package scenarios

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/planned"
)

// The sizes of worlds that make sense, and that a machine can hold.
const (
	maxClients = 64
	// MaxDuration is the longest time for which a plan's clients may work.
	MaxDuration = clock.Span(3600e9)
)

// Limits of a plan that keep a run finite. docs/reference/input-files.md lists all limits.
const (
	minPeriod  = clock.Span(10 * time.Millisecond) // of something that repeats throughout a run
	minTimeout = clock.Span(time.Millisecond)      // after which a client tries again
	maxSession = clock.Span(24 * 24 * time.Hour)   // the protocol has 31 bits of milliseconds
	// maxSpan keeps the sum of a few times from overflowing.
	maxSpan = clock.Span(50 * 365 * 24 * time.Hour)
	// maxObjects bounds the memory for decoding: each "{}" in a list of operations takes over 100 bytes.
	maxObjects = 200_000
)

// Validate says what is wrong with the plan, if anything is.
func (p *Plan) Validate() error {
	maxServers := deploy.ServerLimit(p.GuestServers && p.Service != "")
	switch {
	case p.Version != PlanVersion:
		return fmt.Errorf("version is %d; this zoobreak reads %d", p.Version, PlanVersion)
	case !engine.Known(p.Engine):
		return fmt.Errorf("engine is %d; this zoobreak has engine %d", p.Engine, Engine)
	case !slices.Contains([]string{"", "amd64", "arm64"}, p.Architecture):
		return fmt.Errorf(`architecture is %q; it must be "amd64" or "arm64"`, p.Architecture)
	case p.TimeZone != "" && p.TimeZone != timeZone:
		return fmt.Errorf("time_zone is %q; it can only be %q. For another zone, set TZ in the env of a role", p.TimeZone, timeZone)
	case p.LocalServer && !p.hasNoService():
		return fmt.Errorf("local_server is for a test without an ensemble, and servers is %d", p.Servers)
	case p.Servers < 1 && !p.hasNoService() || p.Servers > maxServers:
		return fmt.Errorf("servers is %d; it must be 1 to %d", p.Servers, maxServers)
	case p.Observers < 0 || p.Observers >= max(p.Servers, 1):
		return fmt.Errorf("observers is %d; it must be 0 to %d, so that at least one server votes", p.Observers, p.Servers-1)
	case p.Spares < 0 || p.Spares+p.Observers >= max(p.Servers, 1):
		return fmt.Errorf("spares is %d; with %d observers it must be 0 to %d, so that at least one server votes", p.Spares, p.Observers, p.Servers-p.Observers-1)
	case p.Modes.Standalone && (p.Servers > 1 || p.Modes.Growing):
		return errors.New("modes.standalone needs servers to be 1, and modes.growing to be off")
	case p.Clients < 0 || p.Clients > maxClients:
		return fmt.Errorf("clients is %d; it must be 0 to %d", p.Clients, maxClients)
	case p.Duration <= 0 || p.Duration > MaxDuration:
		return fmt.Errorf("duration is %v; it must be more than 0 and at most %v", p.Duration, MaxDuration)
	case p.Driven.Shape.Validate() != nil:
		return fmt.Errorf("driven.shape.%w", p.Driven.Shape.Validate())
	case p.Driven.ValueBase < 0 || p.Driven.ValueBase > math.MaxInt32/2:
		return fmt.Errorf("driven.value_base is %d; it must be 0 to %d", p.Driven.ValueBase, math.MaxInt32/2)
	case p.Driven.WarmUpWrites < 0 || p.Driven.WarmUpWrites > maxWarmUpWrites:
		return fmt.Errorf("driven.warm_up_writes is %d; it must be 0 to %d", p.Driven.WarmUpWrites, maxWarmUpWrites)
	case p.Checkout.Validate() != nil:
		return fmt.Errorf("checkout.%w", p.Checkout.Validate())
	case p.Habits.Validate() != nil:
		return fmt.Errorf("habits.%w", p.Habits.Validate())
	case p.DiskImage < 0:
		return fmt.Errorf("disk_image is %d; it must not be negative", p.DiskImage)
	case p.Mixed < 0 || p.Mixed > 100:
		return fmt.Errorf("mixed_segments is %d; it is a percentage", p.Mixed)
	}
	if err := p.validateSpans(); err != nil {
		return err
	}
	if err := p.validateDate(); err != nil {
		return err
	}
	if err := p.Noise.validate(); err != nil {
		return err
	}
	if err := p.validateRoot(); err != nil {
		return err
	}
	if err := p.Knobs.validate(); err != nil {
		return err
	}
	if err := p.validatePolicy(); err != nil {
		return err
	}
	for i, c := range p.Faults {
		if err := p.validateFault(c); err != nil {
			return fmt.Errorf("faults[%d]: %w", i, err)
		}
	}
	if err := p.validateLasting(); err != nil {
		return err
	}
	for i, c := range p.Idle {
		if c < 1 || c > p.Clients {
			return fmt.Errorf("idle[%d] is %d; the plan has clients 1 to %d", i, c, p.Clients)
		}
	}
	for i, op := range p.Ops {
		if op.Client < 1 || op.Client > p.Clients {
			return fmt.Errorf("ops[%d]: client is %d; the plan has clients 1 to %d", i, op.Client, p.Clients)
		}
		if p.Service != "" || planned.IsOwn(op.Do) {
			continue // only the service or the program knows its operations: see Scenario.Admit
		}
		if err := op.Validate(); err != nil {
			return fmt.Errorf("ops[%d]: %w", i, err)
		}
	}
	return nil
}

func (p *Plan) validateFault(c fault.Clause) error {
	for _, who := range []fault.Who{c.Who, c.Of} {
		servers, clients := who.Named()
		if most := slices.Max(append(servers, 0)); most > p.Servers {
			return fmt.Errorf("%v: the plan has only %d", who, p.Servers)
		}
		if most := slices.Max(append(clients, 0)); most > p.Clients {
			return fmt.Errorf("%v: the plan has only %d", who, p.Clients)
		}
	}
	if c.At >= p.Duration {
		return fmt.Errorf("at %v: the plan's faults end at its duration, %v", c.At, p.Duration)
	}
	return c.Validate()
}

// validateSpans checks the times that no other limit covers.
func (p *Plan) validateSpans() error {
	if p.Session < minTimeout || p.Session > maxSession {
		return fmt.Errorf("session_timeout is %v; it must be %v to %v", p.Session, minTimeout, maxSession)
	}
	for i, c := range p.Faults {
		if longest := max(c.For, c.Extra, c.After, clock.Span(time.Duration(c.Shift).Abs())); longest > maxSpan {
			return fmt.Errorf("faults[%d]: %v is too long; a time is at most %v", i, longest, maxSpan)
		}
	}
	for i, c := range p.Lasting {
		if longest := max(c.For, c.Extra); longest > maxSpan {
			return fmt.Errorf("lasting[%d]: %v is too long; a time is at most %v", i, longest, maxSpan)
		}
	}
	for i, op := range p.Ops {
		if longest := max(op.At, op.For, op.Within, op.Finish); longest > maxSpan {
			return fmt.Errorf("ops[%d]: %v is too long; a time is at most %v", i, longest, maxSpan)
		}
	}
	return nil
}

func (p *Plan) validateDate() error {
	if d := p.startDate(); d.Before(firstDate) || d.After(lastDate) {
		return fmt.Errorf("date is %s; it must be %s to %s", d.Format(time.RFC3339), firstDate.Format(time.DateOnly), lastDate.Format(time.DateOnly))
	}
	return nil
}

// validateLasting makes sure that a majority of the voters is spared, whoever leads then.
func (p *Plan) validateLasting() error {
	voters := p.Servers - p.Observers - p.Spares
	for i, c := range p.Lasting {
		if c.Waits() || c.At != 0 || c.Who.Kind != "server" && c.Who.Kind != "leader" || c.Who.Index > p.Servers {
			return fmt.Errorf("lasting[%d]: %v: a lasting fault must begin at 0s, have no trigger, and target the leader or one server of the plan", i, c)
		}
		if err := c.Validate(); err != nil {
			return fmt.Errorf("lasting[%d]: %w", i, err)
		}
	}
	if most := (voters - 1) / 2; len(p.Lasting) > most {
		return fmt.Errorf("lasting: %d faults may leave no quorum of %d voters; at most %d may last", len(p.Lasting), voters, most)
	}
	return nil
}

func (p *Plan) validateRoot() error {
	switch r := p.Root; {
	case r == nil:
	case p.rules().NoRoots:
		return errors.New("root: only a plan of real processes with engine 6 or later can have one")
	case r.Mixed < 0 || r.Mixed > 100:
		return errors.New("root: mixed_segments is a percentage")
	case r.Clients < 0:
		return errors.New("root: clients must not be negative")
	case r.Warm < 0 || r.Warm > maxSpan:
		return fmt.Errorf("root: warm must be 0s to %v", maxSpan)
	case r.Warm > 0 && r.Clients == 0:
		return errors.New("root: warm needs clients")
	}
	return nil
}
