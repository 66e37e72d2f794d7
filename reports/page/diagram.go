package page

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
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

	Versions []string `json:"versions"` // that follow the name of each lane
	Servers  []int    `json:"servers"`  // the lanes of servers
	Trees    []int    `json:"trees"`    // the words that name a server's znodes

	Pasts map[int][]int `json:"pasts,omitempty"` // of the events that contradict each other: see pasts

	word   map[string]int
	actors []actor.Actor // of each lane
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

func draw(f reports.Finding, model *travel.Model) diagram {
	d := diagram{Order: travel.Order, Lanes: []int{}, Servers: []int{}, Trees: []int{}, At: []int64{}, Wrong: []int{}, Story: []int{}, word: map[string]int{}}
	moments := model.Moments
	d.lanes(model.Hosts, f.Outcome.History)
	for _, s := range model.Steps {
		d.Story = append(d.Story, s.Moment)
	}
	for i, m := range moments {
		d.At = append(d.At, int64(m.At)/1000)
		d.Lane = append(d.Lane, slices.Index(d.actors, m.Place))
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
	d.trees(moments)
	d.Bars, d.Stages = d.bars(model.Bars), stages(moments)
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
			stops := slices.ContainsFunc(m.Changes, func(c travel.Change) bool { return c.State == actor.Down }) // and keeps its log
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

func (d *diagram) lanes(hosts []actor.Actor, log *history.Log) {
	d.actors = hosts
	versions := actor.Versions(cmp.Or(log, &history.Log{}))
	for lane, a := range hosts {
		d.Lanes = append(d.Lanes, d.say(a.NameIn(log)))
		d.Versions = append(d.Versions, actor.VersionsText(versions[a]))
		if a.Kind == actor.Server {
			d.Servers = append(d.Servers, lane)
		}
	}
}

func (d *diagram) trees(moments []travel.Moment) {
	for _, tree := range travel.Owners(moments, actor.Tree) {
		d.Trees = append(d.Trees, d.say(tree.String()))
	}
}

func (d *diagram) laneOf(host string) int { return slices.Index(d.Lanes, d.say(host)) }

// barKinds are the classes of bars in the style sheet.
var barKinds = map[actor.State]string{
	actor.FaultActive: "fault", actor.Holding: "hold", actor.Elected: "hold", actor.InSession: "session", actor.SessionOverdue: "overdue",
	actor.Leading: "leading", actor.Following: "following", actor.Looking: "looking", actor.Down: "down", actor.Exited: "exited", actor.Value: "value",
}

func (d *diagram) bars(bars []travel.Bar) []bar {
	all := []bar{}
	var faults rows
	for _, b := range bars {
		drawn := bar{Lane: slices.Index(d.actors, b.Host), Kind: barKinds[b.State], From: b.From, To: b.To}
		if drawn.Lane < 0 {
			continue
		}
		drawn.Text = d.say(b.Text)
		if b.State == actor.FaultActive {
			drawn.On, drawn.Row = d.lanesOf(b.Hit), faults.take(b)
		}
		all = append(all, drawn)
	}
	return all
}

// rows say up to which event each is taken.
type rows []int

// take returns the lowest row that is free for a bar.
func (r *rows) take(s travel.Bar) int {
	i := slices.IndexFunc(*r, func(end int) bool { return end <= s.From })
	if i < 0 {
		i, *r = len(*r), append(*r, 0)
	}
	(*r)[i] = s.To
	return i
}

func (d *diagram) lanesOf(hosts []actor.Actor) (lanes []int) {
	for lane, a := range d.actors {
		if slices.Contains(hosts, a) {
			lanes = append(lanes, lane)
		}
	}
	return lanes
}
