package page

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// diagram is what the script draws, and lets one travel in. A history says the same words
// thousands of times, so each stands in it once, and is a number everywhere else.
type diagram struct {
	Words    []string `json:"words"`
	Order    []string `json:"order"` // of what somebody has
	Lanes    []int    `json:"lanes"` // from top to bottom
	At       []int64  `json:"at"`    // of each event, in microseconds
	Lane     []int    `json:"lane"`
	Text     []int    `json:"text"`
	Changes  [][]int  `json:"changes"`  // of each event: of whom, what, the value, and so on
	Wrong    []int    `json:"wrong"`    // the events that contradict each other
	Story    []int    `json:"story"`    // the events that are told
	Bars     []bar    `json:"bars"`     // what lasts
	Messages [][]int  `json:"messages"` // each the instant, from which lane, to which, its bytes, and how long it was under way
	Stages   [][]int  `json:"stages"`   // for each of travel.Stages, the events at which a server moved it

	Pasts map[int][]int `json:"pasts,omitempty"` // of the events that contradict each other: see pasts

	word   map[string]int
	custom bool // the service is not ZooKeeper
}

// bar is something that lasts from one event to another.
type bar struct {
	Lane int    `json:"lane"`
	Kind string `json:"kind"`
	From int    `json:"from"`
	To   int    `json:"to"`
	Text int    `json:"text"`
	On   []int  `json:"on,omitempty"`  // the lanes that a fault is about
	Row  int    `json:"row,omitempty"` // of a fault that begins while others are on: how far above them it stands
}

func draw(f reports.Finding, moments []travel.Moment) diagram {
	d := diagram{Order: travel.Order, Lanes: []int{}, At: []int64{}, Wrong: []int{}, Story: []int{}, word: map[string]int{}, custom: f.Custom()}
	d.lanes(moments)
	for i, m := range moments {
		d.At = append(d.At, int64(m.At)/1000)
		d.Lane = append(d.Lane, d.laneOf(m.Host))
		d.Text = append(d.Text, d.say(m.Sentence()))
		changes := []int{}
		for _, c := range m.Changes {
			changes = append(changes, d.say(c.Of), d.say(c.What), d.say(c.Now))
		}
		d.Changes = append(d.Changes, changes)
		if m.Contradiction {
			d.Wrong = append(d.Wrong, i)
		}
	}
	d.Bars, d.Stages = d.bars(moments), stages(moments)
	for _, m := range f.Messages {
		if from, to := d.laneOf(m.From), d.laneOf(m.To); m.Bytes > 0 && from >= 0 && to >= 0 {
			d.Messages = append(d.Messages, []int{int(m.At / 1000), from, to, m.Bytes, int((m.At - m.Sent) / 1000)})
		}
	}
	return d
}

func stages(moments []travel.Moment) (all [][]int) {
	for _, stage := range travel.Stages {
		events := []int{}
		for i, m := range moments {
			moves := slices.ContainsFunc(m.Changes, func(c travel.Change) bool { return c.What == stage && c.Now != "" })
			stops := slices.ContainsFunc(m.Changes, func(c travel.Change) bool { return c.Now == travel.Down }) // and keeps its log
			if moves && !stops {
				events = append(events, i)
			}
		}
		all = append(all, events)
	}
	return all
}

// say returns the number of a text.
func (d *diagram) say(text string) int {
	n, known := d.word[text]
	if !known {
		n = len(d.Words)
		d.word[text] = n
		d.Words = append(d.Words, reports.Printable(text))
	}
	return n
}

// lanes gives one to whoever does something: faults, clients, resources, servers. The client that
// demands progress when all is over has none, unless this is about it.
func (d *diagram) lanes(moments []travel.Moment) {
	seen := map[string]bool{}
	for _, m := range moments {
		seen[m.Host] = seen[m.Host] || m.Host != reports.ClientName(0) || m.Contradiction
		for _, c := range m.Changes {
			if strings.HasPrefix(c.Of, "resource ") {
				seen[c.Of] = true
			}
		}
	}
	for _, kind := range []string{travel.Faults, "client ", "probe", "resource ", "server "} {
		var some []string
		for host := range seen { //tidy:order-free sorted below
			if seen[host] && strings.HasPrefix(host, kind) {
				some = append(some, host)
			}
		}
		slices.Sort(some)
		for _, host := range some {
			d.Lanes = append(d.Lanes, d.say(host))
		}
	}
}

func (d *diagram) laneOf(host string) int { return slices.Index(d.Lanes, d.say(host)) }

// bars are the values of a state that a reader wants to see over time.
func (d *diagram) bars(moments []travel.Moment) []bar {
	all := []bar{}
	var faults rows
	for _, s := range travel.Spans(moments) {
		kind, lane := barKind(s.Change), d.laneOf(s.Of)
		if kind == "" || lane < 0 {
			continue
		}
		b := bar{Lane: lane, Kind: kind, From: s.From, To: s.To, Text: d.say(s.Now)}
		if kind == "fault" {
			fault := moments[s.From].Fact.Fault
			if d.custom {
				fault = reports.Resolved(moments[s.From].Fact)
			}
			b.Text, b.On, b.Row = d.say(fault.Short()), d.targets(fault, moments[s.From].Fact.Hosts), faults.take(s)
		}
		all = append(all, b)
	}
	return all
}

// rows say up to which event each is taken.
type rows []int

// take returns the lowest row that is free for a span.
func (r *rows) take(s travel.Span) int {
	i := slices.IndexFunc(*r, func(end int) bool { return end <= s.From })
	if i < 0 {
		i, *r = len(*r), append(*r, 0)
	}
	(*r)[i] = s.To
	return i
}

// barKind is how a value is drawn, or nothing.
func barKind(c travel.Change) string {
	switch {
	case c.Now == "":
		return ""
	case c.Of == travel.Faults:
		return "fault"
	case c.What == travel.Holds:
		return "hold"
	case c.What == travel.Session && strings.HasSuffix(c.Now, travel.Overdue):
		return "overdue"
	case c.What == travel.Session && strings.HasPrefix(c.Now, "0x"):
		return "session"
	case c.What == travel.Role:
		return roleKind(c.Now)
	case c.What == "value" && strings.HasPrefix(c.Of, "resource "):
		return "value"
	}
	return ""
}

func roleKind(role string) string {
	switch role {
	case travel.Leading, travel.Down:
		return role
	case "following", "observing", travel.Running:
		return "following"
	}
	return "looking"
}

// targets are the lanes that a fault names. If it names a role, they are those of the servers that it hit, or of all
// servers if that is not recorded.
func (d *diagram) targets(fault *history.Fault, hit *history.Hosts) []int {
	on := []int{}
	for _, host := range fault.Named() {
		if lane := d.laneOf(host.String()); lane >= 0 {
			on = append(on, lane)
		}
	}
	if len(on) > 0 {
		return on
	}
	for i, word := range d.Lanes {
		isLane := func(server int) bool { return d.Words[word] == reports.ClientName(history.ServerAsClient(server)) }
		if hit == nil && strings.HasPrefix(d.Words[word], "server ") || hit != nil && slices.ContainsFunc(hit.Servers, isLane) {
			on = append(on, i)
		}
	}
	return on
}
