package settings

import (
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/wire"
)

// Settings is all that a test has asked for, apart from its programs. A zero field leaves the default.
type Settings struct {
	Duration, Settle, Session time.Duration
	Ensemble, Clients         int
	MinSession, MaxSession    time.Duration
	Apache, Processes         bool
	Date                      time.Time
	ZooKeeperVersion          wire.Version

	With, Without []string
	thorough      bool // Resolve moves it to With
	LongestOutage time.Duration
	NoFaults      bool

	Strict bool
	// StrictWaits is set by strict=2, without which a plan of engine 13 does not wait for calls and holds that have stopped.
	StrictWaits             bool
	AllChecks, KnownDefects bool
	TimeLimit               time.Duration
	Accept                  []string
	Expect                  string

	Seeds                  string // a range, one branching seed, or NoSeeds
	For                    time.Duration
	Strategy               string
	Workers                int
	Shrink                 *int
	KeepGoing, NoNeighbors bool

	Packages []string
	Cover    bool
	Verbose  bool
}

// Rows is the table. Every front end takes its flags, keys, options and variables from it.
var Rows = []Row{
	{
		Name: "duration", Help: "how long faults can happen", Default: "10s",
		Affects: Shape | Draws | Verdict, MoreIsHarsher: true, Needs: Buildable | Servers,
		field: func(s *Settings) value { return span{&s.Duration, 20 * time.Millisecond, time.Hour} },
	},
	{
		Name: "settle", Help: "how long the system has to recover after the faults",
		Affects: Shape | Verdict, Needs: Buildable | Servers,
		field: func(s *Settings) value { return span{&s.Settle, time.Second, time.Hour} },
	},
	{
		Name: "session-timeout", Help: "the programs' own timeout, around which faults are drawn",
		Affects: Shape | Draws, Needs: Buildable | Servers,
		field: func(s *Settings) value { return span{&s.Session, 20 * time.Millisecond, time.Hour} },
	},
	{
		Name: "ensemble", Help: "how many servers ZooKeeper has", Default: "3",
		Affects: Shape | Draws | Verdict, Needs: Buildable | Servers | ZooKeeper,
		field: func(s *Settings) value { return number{&s.Ensemble, 1, 9} },
	},
	{
		Name: "clients", Help: "how many processes run the program (3; in pytest 1)",
		Affects: Shape | Draws, Needs: OneProgram,
		field: func(s *Settings) value { return number{&s.Clients, 1, 64} },
	},
	{
		Name: "min-session", Help: "the shortest session timeout that ZooKeeper grants", Default: "1s",
		Affects: Draws, Needs: OwnTest | Servers | ZooKeeper,
		field: func(s *Settings) value { return span{&s.MinSession, time.Second, time.Hour} },
	},
	{
		Name: "max-session", Help: "the longest session timeout that ZooKeeper grants", Default: "40s",
		Affects: Draws, Needs: OwnTest | Servers | ZooKeeper,
		field: func(s *Settings) value { return span{&s.MaxSession, time.Second, time.Hour} },
	},
	{
		Name: "zookeeper-version", Help: "what the built-in servers behave like: a release from 3.8.0 to 3.10", Default: "3.8.8", sample: "3.10",
		Affects: Draws, Needs: OwnTest | Servers | ZooKeeper,
		field: func(s *Settings) value { return release{&s.ZooKeeperVersion} },
	},
	{
		Name: "apache", Help: "run Apache ZooKeeper's servers in place of the built-in ones",
		Affects: Shape | Draws | Verdict, Needs: Servers | Replaceable,
		field: func(s *Settings) value { return toggle{&s.Apache} },
	},
	{
		Name: "processes", Help: "run each client of a Go test in a process of its own",
		Affects: Shape | Draws | Verdict, Needs: GoProgram,
		field: func(s *Settings) value { return toggle{&s.Processes} },
	},
	{
		Name: "date", Help: "what wall clocks show when a run begins", Default: "2026-01-01",
		Affects: Draws, Needs: OwnTest | Programs,
		field: func(s *Settings) value { return date{&s.Date} },
	},
	{
		Name: "with", Help: "give every seed these modes of faults, such as threads, clocks or kills", sample: "moves",
		Affects: Draws, MoreIsHarsher: true, Needs: OwnTest, needsOf: needsOfMode,
		field: func(s *Settings) value { return names{&s.With, CheckMode, strings.ToLower} },
	},
	{
		Name: "thorough", Help: "make every seed strong",
		Affects: Draws, Needs: OwnTest | Programs,
		field: func(s *Settings) value { return toggle{&s.thorough} },
	},
	{
		Name: "without", Help: "leave out kills, pauses, thorough or surge, or a kind of fault such as graceful, rollback or expire", sample: "expire",
		Affects: Draws, needsOf: needsOfKind,
		field: func(s *Settings) value { return names{&s.Without, checkKind, foldKind} },
	},
	{
		Name: "longest-outage", Help: "the longest that a fault lasts; giving up within it is a finding",
		Affects: Draws | Verdict, MoreIsHarsher: true, Needs: OwnTest | Servers,
		field: func(s *Settings) value { return span{to: &s.LongestOutage, least: 1} },
	},
	{
		Name: "no-faults", Help: "inject no faults, to try the test itself",
		Affects: Draws,
		field:   func(s *Settings) value { return toggle{&s.NoFaults} },
	},
	{
		Name: "strict", Help: "also fail on the notes about the program, such as gave-up", sample: "2",
		Affects: Verdict, MoreIsHarsher: true,
		field: func(s *Settings) value { return strictness{toggle{&s.Strict}, &s.StrictWaits} },
	},
	{
		Name: "checks", Help: "with all, also fail on the rules that not every system promises, such as HERD",
		Affects: Verdict, MoreIsHarsher: true, Needs: OwnTest,
		field: func(s *Settings) value { return choice{toggle{&s.AllChecks}, "all", "default"} },
	},
	{
		Name: "fail-on-known-defects", Help: "also fail on the defects of client libraries that only delay",
		Affects: Verdict, MoreIsHarsher: true, Needs: OwnTest,
		field: func(s *Settings) value { return toggle{&s.KnownDefects} },
	},
	{
		Name: "time-limit", Help: "how long each test of a program may take after the faults (2m; 5m without an ensemble)",
		Affects: Verdict, Needs: Finishing,
		// The upper limit keeps the wait for a stuck program short in real time.
		field: func(s *Settings) value { return span{&s.TimeLimit, 1, 24 * time.Hour} },
	},
	{
		Name: "accept", Help: "findings that match fail nothing; repeatable",
		Affects: Hunt,
		field:   func(s *Settings) value { return patterns{&s.Accept} },
	},
	{
		Name: "expect", Help: "pass only if a finding matches",
		Affects: Hunt, Needs: Regression, NotInFiles: "a scenario file has expects for that",
		field: func(s *Settings) value { return text{&s.Expect, "pattern"} },
	},
	{
		Name: "seeds", Help: "a count, FIRST..LAST, or a branching seed such as 42@1500:7; 0 runs only saved plans",
		Affects: Hunt, needsOf: needsOfSeeds,
		field: func(s *Settings) value { return seeds{text{&s.Seeds, "seeds"}} },
	},
	{
		Name: "for", Help: "run new seeds for this long, instead of fixed ones",
		Affects: Hunt,
		field:   func(s *Settings) value { return span{to: &s.For} },
	},
	{
		Name: "strategy", Help: "swarm, uniform, priorities, dense, aftershocks, crashes, branches, guided or portfolio; several with commas", Default: "swarm",
		Affects: Hunt, sample: "dense",
		field: func(s *Settings) value { return strategies{text{&s.Strategy, "names"}} },
	},
	{
		Name: "workers", Help: "how many runs happen at once (one for each processor)",
		Affects: Hunt,
		field:   func(s *Settings) value { return number{to: &s.Workers, least: 1} },
	},
	{
		Name: "shrink", Help: "the most runs to spend on shrinking a finding; 0 reports it as found",
		Affects: Hunt,
		field:   func(s *Settings) value { return count{&s.Shrink} },
	},
	{
		Name: "keep-going", Help: "go through all seeds after a finding; false stops at the first",
		Affects: Hunt,
		field:   func(s *Settings) value { return toggle{&s.KeepGoing} },
	},
	{
		Name: "no-neighbors", Help: "run only the exact saved plans, and no plans near them",
		Affects: Hunt,
		field:   func(s *Settings) value { return toggle{&s.NoNeighbors} },
	},
	{
		Name: "packages", Help: "the installed Java or Python packages under test",
		Affects: Draws | Reports, Needs: RealProcesses,
		field: func(s *Settings) value { return names{to: &s.Packages, check: checkPackage} },
	},
	{
		Name: "cover", Help: "measure code coverage, and list the error handling that no run reached",
		Affects: Hunt,
		field:   func(s *Settings) value { return toggle{&s.Cover} },
	},
	{
		Name: "verbose", Short: "v", Help: "print findings in full, and passes with all counts",
		Affects: Hunt,
		field:   func(s *Settings) value { return toggle{&s.Verbose} },
	},
}
