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
	lockRule      = rule("lock", "Grants, releases and session ends of a lock are linearizable, with one holder at a time and increasing tokens.")
	reentrantRule = rule("reentrant", "A re-entrant lock is granted again only to its holder, and is free after as many releases as grants.")
	rwRule        = rule("rwlock", "A read-write lock is linearizable: a writer holds it alone, and a waiting writer is not overtaken.")
	permitsRule   = rule("semaphore", "A semaphore is linearizable, and never has more holders than permits.")
	electionRule  = rule("election", "An election is linearizable: there is one leader at a time, observers see it, and each leader continues the count of the previous one.")
	gateRule      = rule("barrier", "A barrier is linearizable, and is open whenever a client passes it.")
	phaseRule     = rule("double-barrier", "A double barrier is linearizable: a round begins when enough participants have arrived, and ends for all of them at once.")
	counterRule   = rule("counter", "A counter is linearizable: each result is the sum of all earlier additions.")
	numbersRule   = rule("sequencer", "A sequencer is linearizable: each number is greater than all earlier ones.")
	valueRule     = rule("value", "A versioned value is linearizable: a write applies only to the version that it names, and a read returns the last write.")
	meetingRule   = rule("rendezvous", "A rendezvous is linearizable: it is set once, and every client gets that value.")
	configRule    = rule("config", "Publications are linearizable; a reader sees only complete ones, and never an older one than before.")
	groupRule     = rule("group", "Joins and leaves are linearizable; an observer sees the members at one moment, and never an earlier moment than before.")
	commitRule    = rule("commit", "An atomic commit is linearizable: all votes precede a commit, and a decision never changes.")
	queueRule     = rule("queue", "Puts and takes are linearizable, and elements are taken in the order in which they were put.")
	priorityRule  = rule("priority-queue", "Puts and takes are linearizable, and no element is taken while one of lower rank is queued.")
	relaxedRule   = rule("priority-queue-relaxed", "Puts and takes are linearizable, and each element taken had the lowest rank in the queue at some moment after its put.")
	nodeRule      = rule("znode", "Updates of a node are linearizable; a session reads only states that existed, and never an older one than before.")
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
