package planner

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// Run names a plan, apart from what that aims by.
type Run struct {
	Seed uint64 `json:"seed"`
	// Pattern is the one whose own run this is. It is empty for a seed's first run, and for a root's run without faults.
	Pattern string `json:"pattern,omitempty"`
	// OfRoot says that this is an observing run of the root that begins with Seed.
	OfRoot bool `json:"of_root,omitempty"`
	// OfEnsemble narrows that to the plans which aim at a ZooKeeper beside the user's servers. Their start-up differs.
	OfEnsemble bool `json:"of_ensemble,omitempty"`
}

// IsFirst reports whether this is the run of a seed that combines its patterns. Only a simple run comes before it.
func (r Run) IsFirst() bool { return r.Pattern == "" && !r.OfRoot }

// isUnaimed reports whether this is the simple run that waits for no observing run.
func (r Run) isUnaimed() bool { return r.Pattern == patterns.Simple && !patterns.AimsSimply(r.Seed) }

// Purpose says what becomes of a run.
type Purpose string

const (
	// Search runs are judged.
	Search Purpose = "search"
	// Observe runs only give an observation. Their hooks can change the timing, so their findings might not replay.
	Observe Purpose = "observe"
)

// Try is a run that the planner asks for. It is data, because only its worker can draw the plan of some Go tests.
type Try struct {
	Run
	Purpose Purpose               `json:"purpose"`
	Aim     *patterns.Observation `json:"aim,omitempty"`
	// Cluster and Root are from observing runs without faults, and decide how the plan starts. The first shows which servers use
	// ZooKeeper, and the second when the clients are warm.
	Cluster *patterns.Observation `json:"cluster,omitempty"`
	Root    *patterns.Observation `json:"root,omitempty"`
	// Repeats is the earlier run of the seed whose plan the run for the habits has.
	Repeats *Try `json:"repeats,omitempty"`
	// WithoutKills says that the test cannot start twice.
	WithoutKills bool `json:"without_kills,omitempty"`
}

// Outline is what the planner must know of the plan of a try.
type Outline struct {
	Exists bool `json:"exists,omitempty"` // otherwise it is not the pattern's turn, or it has no target, or the test rules it out
	// AtClasses and AtTriggers say that its faults wait for requests, or for other events that the programs may lack.
	AtClasses  bool `json:"at_classes,omitempty"`
	AtTriggers bool `json:"at_triggers,omitempty"`
	AtRecovery bool `json:"at_recovery,omitempty"` // they wait for requests that only a recovery sends
	AtEnsemble bool `json:"at_ensemble,omitempty"` // see Run.OfEnsemble
	// ClientsFollowLateServers and MayBranchWarm say that Try.Cluster and Try.Root may let it share more of its start.
	ClientsFollowLateServers bool `json:"clients_follow_late_servers,omitempty"`
	MayBranchWarm            bool `json:"may_branch_warm,omitempty"`
	// HasUnaskedKills says that it kills a client only because its seed is strong.
	HasUnaskedKills bool `json:"has_unasked_kills,omitempty"`
}

// Planner plans the runs of one seed.
type Planner struct {
	seed    uint64
	outline func(Try) Outline
	queue   []Try
	// observed has an entry for each observing run that was asked for.
	observed map[Run]patterns.Observation
	ended    []ended // until planHabits has chosen among them
}

// New returns the planner of a seed.
func New(seed uint64, outline func(Try) Outline) *Planner {
	first := Try{Run: Run{Seed: seed}, Purpose: Search}
	p := &Planner{seed: seed, outline: outline, queue: []Try{first}, observed: map[Run]patterns.Observation{}}
	if patterns.BeginsSimply(seed) {
		p.queue = []Try{{Run: Run{Seed: seed, Pattern: patterns.Simple}, Purpose: Search}, first}
	}
	return p
}

// Next returns the next run, or false if the seed has no more. Learn must get its observation before the next call.
func (p *Planner) Next() (Try, bool) {
	for len(p.queue)+len(p.ended) > 0 {
		if len(p.ended) > 0 && (len(p.queue) == 0 || p.queue[0].OfRoot) { // repeats of observing runs come last
			if missing := p.planHabits(); missing != nil {
				return *missing, true
			}
			continue
		}
		t := p.queue[0]
		o, missing := p.addStart(&t)
		if missing != nil {
			return *missing, true
		}
		aims := o.AtClasses || o.AtTriggers || o.AtRecovery || patterns.IsDeploy(t.Pattern) || t.Pattern == patterns.Simple || t.Pattern == patterns.RestartBeforeExpiry
		if o.Exists && t.Aim == nil && !t.OfRoot && aims && !t.isUnaimed() {
			seen, missing := p.ofRoot(o, t.Cluster)
			if missing != nil {
				return *missing, true
			}
			if seen.Complete { // otherwise the seed's own runs will show what is wrong
				if t.Pattern != patterns.Stops {
					seen = seen.WithoutSteps()
				}
				t.Aim = &seen
				o = p.outline(t)
			}
		}
		o, missing = p.guardKills(&t, o)
		if missing != nil {
			return *missing, true
		}
		p.queue = p.queue[1:]
		if o.Exists {
			return t, true
		}
	}
	return Try{}, false
}

// RootOf returns the observing run without faults that a seed shares with the others of its root.
func RootOf(seed uint64, ofEnsemble bool) Try {
	first := 1 + (max(seed, 1)-1)/defaults.SeedsPerRoot*defaults.SeedsPerRoot
	return Try{Run: Run{Seed: first, OfRoot: true, OfEnsemble: ofEnsemble}, Purpose: Observe}
}

// ofRoot returns what the runs of the seed's root have shown, or else the next of those runs that a plan needs.
func (p *Planner) ofRoot(o Outline, cluster *patterns.Observation) (seen patterns.Observation, missing *Try) {
	t := RootOf(p.seed, o.AtEnsemble)
	t.Cluster = cluster
	seen, known := p.observed[t.Run]
	if !known {
		return seen, &t
	}
	classes := seen.WithoutSteps()
	t.Pattern, t.Aim = patterns.Recoveries, &classes
	merge := seen.With
	if o.AtRecovery {
		t.Pattern, merge = patterns.Reconnects, seen.WithRecovery
	}
	if !o.AtClasses && !o.AtRecovery || !seen.Complete {
		return seen, nil
	}
	recovered, known := p.observed[t.Run]
	if !known && p.outline(t).Exists {
		return seen, &t
	}
	return merge(recovered), nil
}

// Learn takes what the run of a try has shown.
func (p *Planner) Learn(t Try, o patterns.Observation) {
	switch {
	case t.Purpose == Observe:
		p.observed[t.Run] = o
		if o.Failed { // no other run may show that finding, and the hunt may have no other seed of this root
			t.Purpose = Search
			p.queue = append(p.queue, t)
		}
	case !t.OfRoot:
		p.queue = slices.Concat(Following(t, o), p.queue)
		if o.Resumed != nil {
			p.ended = append(p.ended, ended{t, o.Resumed})
		}
	}
}

// Following returns the tries that a run of a seed leads to. Some may turn out to have no plan.
func Following(t Try, o patterns.Observation) (all []Try) {
	if t.Pattern == patterns.Stops {
		t.Aim = t.Aim.Deeper(t.Seed, o)
		if t.Aim != nil {
			all = append(all, t)
		}
		return all
	}
	for _, row := range patterns.OwnRuns() {
		next := Try{Run: Run{Seed: t.Seed, Pattern: row.Name}, Purpose: Search}
		switch own := row.Alone; {
		case own.After != nil && own.After.Name == t.Pattern && o.Complete:
			next.Aim = &o
			all = append(all, next)
		case own.After == nil && t.Pattern == "" && (own.Wanted == nil || own.Wanted(o)):
			if own.ByFirstRun {
				next.Aim = &o
			}
			all = append(all, next)
		}
	}
	return all
}
