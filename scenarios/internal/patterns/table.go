package patterns

import (
	"iter"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// section is a part of the table, and one table of the manual.
type section struct {
	name string
	rows []*Pattern
}

// table has the patterns in the order in which they draw. Each sees the faults of those before it. So that a request only adds
// faults, no pattern after the opt-in ones may place its faults by those of the draft.
var table = []section{
	{"general", []*Pattern{
		basic,
		tailored,
		heldCalls,
		brokenMinority,
		takeover,
		oneSidedReset,
	}},
	{"zookeeper", []*Pattern{
		lateHolder,
		lostReplies,
		lostRequests,
		expiriesInTurn,
		expiryAfterRequests,
		cutAtRequests,
		middleWaiter,
		holds,
		staleReads,
		lostFollowUps,
		writesInDoubt,
		deposedHolder,
		lostSession,
		brokenReconnect,
		ensembleRestart,
		ensembleLookups,
		resetSweep,
		partialPacket,
		slowEnsemble,
	}},
	{"cluster", []*Pattern{
		brokenCalls,
		brokenRetry,
		brokenBacklog,
		failedLookups,
		rollingRestart,
		longOutage,
		deposedLeader,
		blackout,
		storm,
		oneEpisode,
		crashBetweenFiles,
		replyBeforeCrash,
		actions,
		partialMessage,
		slowLeader,
		slowMember,
	}},
	{"opt-in", []*Pattern{
		custom,
		clientPauses,
		clientKills,
		clientClocks,
		slowClients,
		moves,
		dataLoss,
		serverClocks,
		clockBehind,
		diskErrors,
		errorThenCrash,
		diskDamage,
		failingDisk,
		duringOutage,
	}},
	{"replacing", []*Pattern{
		actionInOutage,
		oneRoleCrashes,
		startupCrashes,
	}},
}

// secondRun has the patterns that hide other bugs, and that other faults would hide. They get a run of their own,
// so no seed has two of them.
var secondRun = section{"second run", []*Pattern{quietEnd, longCut, longRaces}}

// rows yields the patterns in the order of the table.
func rows(yield func(*Pattern) bool) {
	for _, s := range table {
		for _, p := range s.rows {
			if !yield(p) {
				return
			}
		}
	}
}

// rowOf returns the pattern that drew a fault, or nil if a strategy did.
func rowOf(c fault.Clause) *Pattern {
	if c.Pattern == "" {
		return custom
	}
	for p := range rows {
		if p.drew(c) {
			return p
		}
	}
	for _, p := range slices.Concat(secondRun.rows, lateRuns.rows) {
		if p.drew(c) {
			return p
		}
	}
	return nil
}

// Draw lets each pattern draw whose turn it is. The faults have yet to pass the gate.
func (s *System) Draw(seed uint64) Drawn { return s.draw(seed, rows) }

// DrawSecond is Draw for the seed's second run. It keeps the custom faults, because a test may rely on having them in each run.
func (s *System) DrawSecond(seed uint64) Drawn {
	return s.draw(seed, slices.Values(append([]*Pattern{custom}, secondRun.rows...)))
}

// NeedsSecondRun reports whether a fault makes that run worth its time.
func NeedsSecondRun(c fault.Clause) bool { return slices.Contains(secondRun.rows, rowOf(c)) }

func (s *System) draw(seed uint64, patterns iter.Seq[*Pattern]) Drawn {
	d := s.newDraft(seed)
	for p := range patterns {
		if turn, due := s.turn(p, seed); due {
			d.pattern, d.Key, d.Turn = p, d.planKey.Of("pattern").Of(p.Name), turn
			p.Draw(d)
		}
	}
	return d.Drawn
}

func (s *System) newDraft(seed uint64) *Draft {
	return &Draft{System: s, Drawn: Drawn{Duration: clock.Span(s.Usual)}, planKey: rng.New(seed).Of(s.Name)}
}

// DueStory returns the faults of the story whose patterns have their turn at a seed.
func (s *System) DueStory(seed uint64) []fault.Clause {
	return slices.DeleteFunc(slices.Clone(s.Story), func(c fault.Clause) bool {
		_, due := s.turn(rowOf(c), seed)
		return !due
	})
}

// Asked reports whether the user has asked for a fault, by its pattern and its kind. OwnKinds says that the user has chosen
// the fault set. Any other fault is a default one, which need not be able to fire.
func Asked(pattern string, kind fault.Kind, ownKinds bool) bool {
	c := fault.Clause{Pattern: pattern, Kind: kind}
	if p := rowOf(c); p != nil && p.Requested {
		return p.requests(c)
	}
	return ownKinds || isOptIn(kind) || kind.Foreign() // the kind of an action is foreign
}
