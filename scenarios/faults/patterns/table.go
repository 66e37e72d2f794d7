package patterns

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// section is a part of the table.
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
	{"threads", []*Pattern{
		slowThreads,
		onlyThreads,
		racingThreads,
	}},
	{"own runs", []*Pattern{
		quietEnd,
		longCut,
		longRaces,
		faultFree,
		lostReactions,
		calm,
		lostLastWrites,
		expiryInLastRound,
		afterTheLoad,
		oneLostReply,
		lateRetries,
		upgrade,
	}},
	{"thorough", []*Pattern{
		aged,
		lookupsAfterExpiry,
		absentMinority,
		halfOpen,
		silentReply,
		frozenServer,
		outlastedLimit,
		stops,
		restartBeforeExpiry,
		graceful,
	}},
}

// merged has the released names of patterns that are now part of another. Stored plans have them, and explain knows them.
var merged = []struct {
	name string
	into *Pattern
}{
	{"paused-holder", clientPauses},
}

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

// These views of the table are filled late, because some rows refer to them.
var (
	byName              = map[string]*Pattern{}
	ofFirstRun, ownRuns []*Pattern
)

func init() {
	for p := range rows {
		byName[p.Name] = p
		if p.Alone == nil {
			ofFirstRun = append(ofFirstRun, p)
		} else {
			ownRuns = append(ownRuns, p)
		}
	}
	byName[""], byName[recoveries.Name], byName[Simple] = custom, recoveries, simple
	byName[reconnects.Name], longCut.further = reconnects, longCutInRecovery
	byName[QuietRestart] = quietRestart
	byName["slow-ensemble"] = slowLeader // stored plans have this name, and the gate must keep the fault in their neighbors
	byName[killsAndPauses.Name], ownRuns = killsAndPauses, append(ownRuns, killsAndPauses)
	for _, m := range merged {
		byName[m.name] = m.into
	}
}

// OwnRuns returns the patterns that have a run of their own, in the order of those runs.
func OwnRuns() []*Pattern { return ownRuns }

// rowOf returns the pattern that drew a fault, or nil if a strategy did.
func rowOf(c fault.Clause) *Pattern {
	name, _, _ := strings.Cut(c.Pattern, "/")
	return byName[name]
}

// Draw lets each pattern draw whose turn it is, for the first run of a seed. The faults have yet to pass the gate.
func (s *System) Draw(seed uint64) Drawn {
	drawn := s.draw(seed, ofFirstRun...)
	drawn.Faults = s.withoutMoved(drawn.Faults)
	return drawn
}

// Due reports whether a seed has a turn of a pattern with a run of its own.
func (s *System) Due(seed uint64, name string) bool {
	p := byName[name]
	if p == nil || p.Alone == nil {
		return false
	}
	_, due := s.turn(s.variantAt(p, seed), seed)
	return due
}

// variantAt returns what draws for a pattern at a seed, if anything does.
func (s *System) variantAt(p *Pattern, seed uint64) *Pattern {
	if _, due := s.turn(p, seed); !due && p.further != nil {
		return p.further
	}
	return p
}

// DrawAlone is Draw for the run of a pattern that is due.
func (s *System) DrawAlone(seed uint64, name string) Drawn {
	if name == faultFree.Name {
		return s.draw(seed)
	}
	return s.draw(seed, custom, s.variantAt(byName[name], seed))
}

// Tests reports whether some faults make the run of a pattern worth its time. The gate may have removed its own.
func Tests(name string, faults []fault.Clause) bool {
	p := byName[name]
	if p == killsAndPauses {
		return slices.ContainsFunc(faults, isKillOrPause)
	}
	if IsDeploy(name) { // its other faults only accompany the steps, whose kind has its name
		return slices.ContainsFunc(faults, func(c fault.Clause) bool { return c.Kind == fault.Kind(name) })
	}
	return p.Alone.Faultless || slices.ContainsFunc(faults, p.drew)
}

func (s *System) draw(seed uint64, patterns ...*Pattern) Drawn {
	drawn := s.draft(seed, patterns)
	s.nameUsers(drawn.Faults)
	return drawn
}

func (s *System) draft(seed uint64, patterns []*Pattern) Drawn {
	d := s.newDraft(seed)
	for _, p := range patterns {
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
