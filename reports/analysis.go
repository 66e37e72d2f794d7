package reports

import (
	"fmt"
	"math"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// Analysis says what a finding hangs on. It was found out by running variants of its plan.
type Analysis struct {
	Alone   Share    `json:"alone"`            // the plan as it is, with other latencies each time
	Without []Part   `json:"without"`          // the same without one of its parts
	Windows []Window `json:"windows"`          // of each fault
	Turn    *Turn    `json:"turn,omitempty"`   // none if latencies do not matter, or cannot be changed halfway
	Around  *Around  `json:"around,omitempty"` // the way around the mistake, on the same plan
	Cone    *Cone    `json:"cone,omitempty"`   // of the run as it is; none if its messages are not known
	Fresh   Share    `json:"fresh,omitzero"`   // the very same plan, each time in a process that has run nothing before
	Order   *Order   `json:"order,omitempty"`  // none if no model knows an object of the history
	Runs    int      `json:"runs"`
}

// OrderPage is Porcupine's page, in the directory of a finding. It is stored and not rendered again, because its bytes differ
// from one time to the next where there is no order.
const OrderPage = "porcupine.html"

// Order is what Porcupine says of the object that is nearest to the finding.
type Order struct {
	Model   string          `json:"model"`
	Object  string          `json:"object"`
	Verdict outcome.Verdict `json:"verdict"` // pass: one order explains what clients were told of it; fail: none does
	Page    []byte          `json:"-"`
}

func (o *Order) String() string {
	finds, so := "gives up its search for a linearization", ""
	switch o.Verdict {
	case outcome.Pass:
		finds, so = "finds a linearization", ", so that model does not cover the violation"
	case outcome.Fail:
		finds = "finds no linearization"
	}
	return fmt.Sprintf("Porcupine %s of the operations on %s under the model %s%s.", finds, name(o.Object), o.Model, so)
}

// Cone is what can have influenced the events that contradict each other: those from which a chain of messages
// leads there.
type Cone struct {
	Events int    `json:"events"`
	Of     int    `json:"of"`
	Pasts  []Past `json:"pasts"` // of each of those events
}

// Past is what can have influenced one event.
type Past struct {
	Event   uint64        `json:"event"` // its position in the history
	At      clock.Instant `json:"at"`
	Text    string        `json:"text"`
	Hosts   []Reach       `json:"hosts"`             // the others of which anything can have
	Unaware []string      `json:"unaware,omitempty"` // events that it contradicts, came before it, and cannot have
}

// Reach is the last event of a host that can have influenced another one, with all before it.
type Reach struct {
	Host  string        `json:"host"`
	Event uint64        `json:"event"` // its position in the history
	At    clock.Instant `json:"at"`
}

// Share is how many runs of several showed the finding.
type Share struct {
	Shown int `json:"shown"`
	Of    int `json:"of"`
}

// Part is a part of a plan that was left out, or what was run instead of it.
type Part struct {
	What string `json:"what"`
	Share
}

// Around is a program that avoids the mistake, under the plan that breaks it.
type Around struct {
	Part
	Verdict outcome.Verdict `json:"verdict"` // of the very same plan, latencies included
}

func (a *Around) String() string {
	came := "passes the same plan"
	if a.Verdict != outcome.Pass {
		came = fmt.Sprintf("has the verdict %q on the same plan", a.Verdict)
	}
	return fmt.Sprintf("The fixed version, %s, %s. With other latencies it shows the finding in %s.", a.What, came, a.Share)
}

// Window is how far a fault may be moved, and how long it must last, for the finding to stay.
type Window struct {
	Fault    string     `json:"fault"`
	Earliest clock.Span `json:"earliest"`
	Latest   clock.Span `json:"latest"`
	Shortest clock.Span `json:"shortest,omitempty"` // of those that last
}

// Turn is the earliest event behind which more than half of all runs show the finding, whatever the
// latencies are from there on.
type Turn struct {
	At     clock.Instant `json:"at"`
	Event  string        `json:"event"`
	Before Share         `json:"before"` // with other latencies from just before it
	Behind Share         `json:"behind"`
}

// String also says within what the true share is, with 95 % confidence.
func (s Share) String() string { return s.of("runs") }

// of is String with another unit.
func (s Share) of(unit string) string {
	low, high := s.Interval()
	digits := 0
	for x := 100 * high; 0 < x && x < 6; x *= 10 { // a rare finding is not one of 0 to 0 %
		digits++
	}
	return fmt.Sprintf("%d of %d %s (%.*f to %.*f %%)", s.Shown, s.Of, unit, digits, 100*low, digits, 100*high)
}

// Above reports whether the share is greater than another beyond doubt.
func (s Share) Above(other Share) bool {
	low, _ := s.Interval()
	_, high := other.Interval()
	return low > high
}

// Fraction is the share as a number from 0 to 1.
func (s Share) Fraction() float64 { return float64(s.Shown) / float64(max(s.Of, 1)) }

// Interval is Wilson's, which holds for few runs and for shares of 0 and 1 too.
func (s Share) Interval() (low, high float64) {
	if s.Of == 0 {
		return 0, 1
	}
	const z = 1.96
	n, p := float64(s.Of), float64(s.Shown)/float64(s.Of)
	middle, half := p+z*z/(2*n), z*math.Sqrt(p*(1-p)/n+z*z/(4*n*n))
	return max(0, (middle-half)/(1+z*z/n)), min(1, (middle+half)/(1+z*z/n))
}

// Sentences tells the analysis.
func (a *Analysis) Sentences() (all []string) {
	if a == nil {
		return nil
	}
	all = append(all, fmt.Sprintf("With other latencies, the plan shows it in %s.", a.Alone))
	for _, p := range a.Without {
		all = append(all, fmt.Sprintf("Without %s, in %s.", p.What, p.Share))
	}
	for _, w := range a.Windows {
		all = append(all, w.String())
	}
	if a.Turn != nil {
		all = append(all, a.Turn.String())
	}
	if a.Around != nil {
		all = append(all, a.Around.String())
	}
	if a.Order != nil {
		all = append(all, a.Order.String())
	}
	return append(all, a.Cone.sentences()...)
}

func (c *Cone) sentences() (all []string) {
	if c == nil {
		return nil
	}
	all = []string{fmt.Sprintf("Of the run's %s, %d can have influenced the contradicting events.", printable.Count(c.Of, "event"), c.Events)}
	for _, p := range c.Pasts {
		for _, other := range p.Unaware {
			all = append(all, fmt.Sprintf("When %s, at %s, no message can have informed it of this: %s.", p.Text, p.At, other))
		}
	}
	return all
}

func (t *Turn) String() string {
	return fmt.Sprintf("It became likely at %s, when %s: with other latencies after that point it appears in %s, and with other latencies from just before it in %s.", t.At, t.Event, t.Behind, t.Before)
}

func (w Window) String() string {
	s := fmt.Sprintf("The fault %s may begin at any time from %v to %v", w.Fault, w.Earliest, w.Latest)
	if w.Shortest > clock.Span(time.Millisecond) {
		s += fmt.Sprintf(", and must last %v", w.Shortest)
	}
	return s + "."
}
