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
	{ID: RWRule, Checker: sharingChecker, Quote: "As long as programs run and clocks are right, nobody believes that it may write while another believes that it may read or write.", Class: outcome.Bug, Severity: checkers.Safety, Threat: LostWhileHeld},
	{ID: RWEffectRule, Checker: sharingChecker, Quote: "What a reader has read, or has written before it downgraded its lock, nobody changes before it lets go.", Class: outcome.Bug, Severity: checkers.Safety, Threat: ReadAgain},
	{ID: RWOrderRule, Checker: sharingChecker, Quote: "Nobody who comes later gets what another waits for, unless they may have it together.", Class: outcome.Bug, Severity: checkers.Progress, Threat: Queued},
	{ID: PermitsRule, Checker: permitsChecker, Quote: "As long as programs run and clocks are right, no more believe at one time that they have a permit than there are.", Class: outcome.Bug, Severity: checkers.Safety, Threat: LostWhileHeld},
	{ID: RoomRule, Checker: permitsChecker, Quote: "No more are in the room at one time than there are permits, whatever they believe: to enter checks the permit.", Class: outcome.Bug, Severity: checkers.Safety, Threat: RoomFull},
	{ID: AllRule, Checker: severalChecker, Quote: "Whoever is told that it has several locks had all of them at one moment.", Class: outcome.Bug, Severity: checkers.Safety, Threat: ManyAtOnce},
	{ID: NumbersRule, Checker: numbersChecker, Quote: "No number is given twice, and who asks when another has its number gets a greater one.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Drawn},
	{ID: ServedRule, Checker: servedChecker, Quote: "Nothing that is asked of a recipe fails because a node is missing, or is there: to see to that is what the recipe is for.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Swept},
}

func ofOrder() []checkers.Checker {
	return []checkers.Checker{Sharing(), Permits(2), Several(), Numbers(), Served()}
}
