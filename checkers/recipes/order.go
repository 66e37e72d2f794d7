package recipes

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// The checkers of locks that several share, and of numbers.
const (
	sharingChecker = "recipe-sharing"
	permitsChecker = "recipe-permits"
	severalChecker = "recipe-several"
	numbersChecker = "recipe-numbers"
	servedChecker  = "recipe-served"
)

// The rules.
const (
	RWRule       = "RW-ME"
	RWEffectRule = "RW-effect"
	RWOrderRule  = "RW-FIFO"
	PermitsRule  = "SEM"
	RoomRule     = "SEM-effect"
	AllRule      = "ALL-OR-NONE"
	NumbersRule  = "IDS"
	ServedRule   = "SERVED"
)

// The threats that only these rules have.
const (
	Queued     = "waited behind another"
	ReadAgain  = "read twice under a lock"
	RoomFull   = "nobody else may enter"
	ManyAtOnce = "several were acquired"
	Drawn      = "two drew at one time"
)

var orderRules = []checkers.Rule{
	{ID: RWRule, Checker: sharingChecker, Quote: "Without pauses or clock faults, no client holds the write lock while another holds the read or write lock.", Class: outcome.Bug, Severity: checkers.Safety, Threat: LostWhileHeld},
	{ID: RWEffectRule, Checker: sharingChecker, Quote: "Data that a reader has read, or wrote before downgrading its lock, does not change until it releases the lock.", Class: outcome.Bug, Severity: checkers.Safety, Threat: ReadAgain},
	{ID: RWOrderRule, Checker: sharingChecker, Quote: "A later request does not overtake an earlier one, unless the two can share the lock.", Class: outcome.Bug, Severity: checkers.Progress, Threat: Queued},
	{ID: PermitsRule, Checker: permitsChecker, Quote: "Without pauses or clock faults, a semaphore never has more holders than permits.", Class: outcome.Bug, Severity: checkers.Safety, Threat: LostWhileHeld},
	{ID: RoomRule, Checker: permitsChecker, Quote: "The protected resource never has more users than there are permits, because entering it checks the permit.", Class: outcome.Bug, Severity: checkers.Safety, Threat: RoomFull},
	{ID: AllRule, Checker: severalChecker, Quote: "A client that acquires several locks together held all of them at one moment.", Class: outcome.Bug, Severity: checkers.Safety, Threat: ManyAtOnce},
	{ID: NumbersRule, Checker: numbersChecker, Quote: "No number is issued twice, and a later request gets a greater number.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Drawn},
	{ID: ServedRule, Checker: servedChecker, Quote: "No recipe call fails because a node is missing or already exists: the recipe handles both cases.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Swept},
}

func ofOrder() []checkers.Checker {
	return []checkers.Checker{Sharing(), Permits(2), Several(), Numbers(), Served()}
}
