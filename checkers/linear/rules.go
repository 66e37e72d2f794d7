package linear

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Overlapped is what threatens every rule here: of operations that come one after the other there is one order.
const Overlapped = "two at one time"

// rule makes the rule of a model; what there is to be known about it is its sentence.
func rule(name, quote string) checkers.Rule {
	return checkers.Rule{ID: "LIN-" + name, Checker: "linear-" + name, Quote: quote, Class: outcome.Bug, Severity: checkers.Safety, Threat: Overlapped}
}

var (
	lockRule      = rule("lock", "Grants, releases and session ends of a lock have one order that respects real time, with one holder at a time and growing tokens.")
	reentrantRule = rule("reentrant", "Only who holds a re-entrant lock is granted it again, and it is free when its holder has released it as often.")
	rwRule        = rule("rwlock", "In one order that respects real time, nobody has a lock beside who may write under it, and who waits to write is not overtaken.")
	permitsRule   = rule("semaphore", "In one order that respects real time, no more have a permit than there are.")
	electionRule  = rule("election", "In one order that respects real time there is one leader at a time, who asks is told of it, and what leaders count goes on from one to the next.")
	gateRule      = rule("barrier", "In one order that respects real time, a gate is open whenever somebody passes it.")
	phaseRule     = rule("double-barrier", "In one order that respects real time, a round begins when as many are there as must be, and is over for one when it is for all.")
	counterRule   = rule("counter", "In one order that respects real time, each answer is the sum of all additions before it.")
	numbersRule   = rule("sequencer", "In one order that respects real time, each number is greater than all before it.")
	valueRule     = rule("value", "In one order that respects real time, a change is made to the edition that it names, and a read returns the last change.")
	meetingRule   = rule("rendezvous", "In one order that respects real time, a rendezvous is filled in once, and whoever meets there is told what that was.")
	configRule    = rule("config", "Publications have one order that respects real time; a reader sees whole ones, and never goes back.")
	groupRule     = rule("group", "Joining and leaving have one order that respects real time; an observer sees who was there at one moment, and never goes back.")
	commitRule    = rule("commit", "In one order that respects real time all votes come before a commit, and a decision is never another one.")
	queueRule     = rule("queue", "Puts and takes have one order that respects real time, in which what was put first is taken first.")
	priorityRule  = rule("priority-queue", "Puts and takes have one order that respects real time, in which nothing is taken while something of smaller rank is there.")
	relaxedRule   = rule("priority-queue-relaxed", "In one order that respects real time, what is taken was, at some moment since it was put, that of smallest rank which was there.")
	nodeRule      = rule("znode", "Updates of a node have one order that respects real time; a session reads states of it that there have been, and never goes back.")
)

// Rules returns every rule.
func Rules() []checkers.Rule {
	return slices.Clone([]checkers.Rule{
		lockRule, reentrantRule, rwRule, permitsRule, electionRule, gateRule, phaseRule, counterRule, numbersRule, valueRule,
		meetingRule, configRule, groupRule, commitRule, queueRule, priorityRule, relaxedRule, nodeRule,
	})
}

// All returns every model. Those of semaphores are for two permits.
func All() []checkers.Checker {
	return []checkers.Checker{
		Lock(), Reentrant(), ReadWrite(), Semaphore(2), Election(), Barrier(), DoubleBarrier(), Counter(), Sequencer(), Value(),
		Rendezvous(), Config(), Group(), Commit(), Queue(), PriorityQueue(), RelaxedPriorityQueue(), Node(),
	}
}
