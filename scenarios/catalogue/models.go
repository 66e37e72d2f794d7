package catalogue

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/linear"
)

// models has the sequential model of each recipe that promises linearizability.
var models = map[string]checkers.Checker{
	"lock": linear.Lock(), "grace-lock": linear.Lock(), "revocable-lock": linear.Lock(), "evictable-lock": linear.Lock(),
	"multilock": linear.Lock(), "locking-queue": linear.Lock(), "partitioner": linear.HandedLock(),
	"reentrant-lock": linear.Reentrant(), "rwlock": linear.ReadWrite(), "semaphore": linear.Semaphore(2),
	"election": linear.Election(), "epoch-election": linear.Election(), "breadcrumb-election": linear.Election(),
	"barrier": linear.Barrier(), "double-barrier": linear.DoubleBarrier(),
	"counter": linear.Counter(), "sequencer": linear.Sequencer(), "value": linear.Value(),
	"config": linear.Config(), "ready-config": linear.Config(),
	"group": linear.Group(), "two-phase-commit": linear.Commit(), "rendezvous": linear.Rendezvous(),
	"queue": linear.Queue(), "priority-queue": linear.PriorityQueue(),
}
