package opinion

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

// models is by which model what a recipe does is searched for an order. Recipes that promise none are
// not here.
var models = map[string]checkers.Checker{
	"recipe-lock": linear.Lock(), "recipe-grace-lock": linear.Lock(), "recipe-revocable-lock": linear.Lock(), "recipe-evictable-lock": linear.Lock(),
	"recipe-multilock": linear.Lock(), "recipe-locking-queue": linear.Lock(), "recipe-partitioner": linear.HandedLock(),
	"recipe-reentrant-lock": linear.Reentrant(), "recipe-rwlock": linear.ReadWrite(), "recipe-semaphore": linear.Semaphore(2),
	"recipe-election": linear.Election(), "recipe-epoch-election": linear.Election(), "recipe-breadcrumb-election": linear.Election(),
	"recipe-barrier": linear.Barrier(), "recipe-double-barrier": linear.DoubleBarrier(),
	"recipe-counter": linear.Counter(), "recipe-sequencer": linear.Sequencer(), "recipe-value": linear.Value(),
	"recipe-config": linear.Config(), "recipe-ready-config": linear.Config(),
	"recipe-group": linear.Group(), "recipe-two-phase-commit": linear.Commit(), "recipe-rendezvous": linear.Rendezvous(),
	"recipe-queue": linear.Queue(), "recipe-priority-queue": linear.PriorityQueue(),
}

// ModelOf returns the model of what the programs of a scenario do, or nil.
func ModelOf(scenario string) checkers.Checker { return models[scenario] }

// confirms is by which model a finding of a checker is confirmed, also of programs that no model is for
// while all is well: a lease that ends by a clock is a lock to who is told that two hold it.
var confirms = map[string]checkers.Checker{
	"lock": linear.Lock(), "effects": linear.Lock(), "fenced-effects": linear.Lock(), "belief": linear.Lock(), "recipe-exclusion": linear.Lock(),
	"recipe-sharing": linear.ReadWrite(), "recipe-permits": linear.Semaphore(2), "recipe-reigns": linear.Election(), "recipe-observers": linear.Election(),
	"recipe-gate": linear.Barrier(), "recipe-phase": linear.DoubleBarrier(), "recipe-counter": linear.Counter(), "recipe-numbers": linear.Sequencer(),
	"recipe-value": linear.Value(), "recipe-meetings": linear.Rendezvous(), "recipe-config": linear.Config(), "commit": linear.Commit(),
	"queue-order": linear.Queue(), "queue-once": linear.Queue(), "queue-priority": linear.PriorityQueue(),
}

// Models returns who may have an order to show for a finding, the nearest to it first. Some are nil, or search for none.
func Models(s *scenarios.Scenario, p *scenarios.Plan, f outcome.Finding) []checkers.Checker {
	first := p.Knobs.FirstVersion
	return append([]checkers.Checker{confirms[f.Checker], models[s.Name], linear.OldNode(first), linear.OldSubtree(first)}, s.Checkers...)
}
