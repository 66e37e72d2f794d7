package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/histories/properties/external"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/scenarios"
)

// adjustmentsEnv has the adjustments as JSON, for the workers.
const adjustmentsEnv = "ZOOBREAK_ADJUSTMENTS"

// adjustments are what flags change in the scenario of a program or of a file.
type adjustments struct {
	Checker  []string `json:"checker,omitempty"`
	Packages []string `json:"packages,omitempty"`
	NoFaults bool     `json:"no_faults,omitempty"`
	InTest   bool     `json:"in_test,omitempty"` // the hunt has --plans
	Expect   string   `json:"expect,omitempty"`  // with it, known defects of client libraries are findings too

	MinSession time.Duration `json:"min_session,omitempty"`
	MaxSession time.Duration `json:"max_session,omitempty"`

	TimeLimit  time.Duration `json:"time_limit,omitempty"`
	NoEnsemble bool          `json:"no_ensemble,omitempty"`

	LongestOutage time.Duration `json:"longest_outage,omitempty"`
	Thorough      bool          `json:"thorough,omitempty"`
	Threads       bool          `json:"threads,omitempty"`
}

func currentAdjustments() (a adjustments) {
	_ = json.Unmarshal([]byte(os.Getenv(adjustmentsEnv)), &a) // without the variable there are none
	return a
}

func (a adjustments) export() error {
	text, err := json.Marshal(a)
	if err != nil {
		return err
	}
	return os.Setenv(adjustmentsEnv, string(text))
}

var packageName = regexp.MustCompile(`^[\pL\pN_$]+(\.[\pL\pN_$]+)*$`)

func addAdjustingFlags(c *cobra.Command) {
	var a adjustments
	c.Flags().Func("checker", "with a program or a scenario file: the next `word` of a command that has properties of the tree; repeatable", func(word string) error {
		a.Checker = append(a.Checker, word)
		return a.export()
	})
	c.Flags().Func("packages", "with a program or a scenario file: the `names` of installed Java or Python packages under test, with commas", func(names string) error {
		for name := range strings.SplitSeq(names, ",") {
			if name = strings.TrimSpace(name); !packageName.MatchString(name) {
				return fmt.Errorf("%q is no name of a package, such as io.seata or kazoo.recipe", name)
			}
			a.Packages = append(a.Packages, name)
		}
		return a.export()
	})
	limit := func(to *time.Duration) func(string) error {
		return func(text string) (err error) {
			if *to, err = time.ParseDuration(text); err != nil || *to <= 0 {
				return errors.New("it must be a time with a unit, such as 30s")
			}
			return a.export()
		}
	}
	c.Flags().Func("time-limit", "with a program that must finish: the `time` for each of its tests, after the faults (default 2m; 5m with --no-ensemble)", limit(&a.TimeLimit))
	c.Flags().Func("min-session", "with a program or a scenario file: the shortest session `timeout` that ZooKeeper grants (default 1s)", limit(&a.MinSession))
	c.Flags().Func("max-session", "with a program or a scenario file: the longest session `timeout` that ZooKeeper grants (default 40s)", limit(&a.MaxSession))
	c.Flags().Func("longest-outage", "with a program or a scenario file: the longest `time` that a fault lasts; giving up within it is a finding (unset, faults last up to 3m)", limit(&a.LongestOutage))
}

// thorough is the entry of --with that also goes beside a scenario file. The variable adds it without an edit of a test.
const thorough, thoroughEnv = "thorough", "ZOOBREAK_THOROUGH"

// threads is the other such entry.
const threads = "threads"

// takeThorough returns the other entries of --with, and makes those two adjustments.
func takeThorough(with []string) ([]string, error) {
	if value := os.Getenv(thoroughEnv); value != "" {
		if _, err := strconv.ParseBool(value); err != nil {
			return nil, usage("%s is %q; it must be 1 or 0", thoroughEnv, value)
		}
	}
	if !slices.Contains(with, thorough) && !slices.Contains(with, threads) {
		return with, nil
	}
	a := currentAdjustments()
	a.Thorough = a.Thorough || slices.Contains(with, thorough)
	a.Threads = a.Threads || slices.Contains(with, threads)
	return slices.DeleteFunc(with, func(name string) bool { return name == thorough || name == threads }), a.export()
}

func (a adjustments) isThorough() bool {
	byVariable, _ := strconv.ParseBool(os.Getenv(thoroughEnv)) // takeThorough reports the error
	return a.Thorough || byVariable
}

// adjustingFlags returns the flags that give the same checker and limits again.
func adjustingFlags() (flags []string) {
	a := currentAdjustments()
	for _, word := range a.Checker {
		flags = append(flags, "--checker="+word)
	}
	if len(a.Packages) > 0 {
		flags = append(flags, "--packages="+strings.Join(a.Packages, ","))
	}
	if a.TimeLimit != 0 {
		flags = append(flags, "--time-limit="+a.TimeLimit.String())
	}
	if a.NoEnsemble {
		flags = append(flags, "--no-ensemble")
	}
	if a.MinSession != 0 {
		flags = append(flags, "--min-session="+a.MinSession.String())
	}
	if a.MaxSession != 0 {
		flags = append(flags, "--max-session="+a.MaxSession.String())
	}
	if a.LongestOutage != 0 {
		flags = append(flags, "--longest-outage="+a.LongestOutage.String())
	}
	if a.isThorough() {
		flags = append(flags, "--with="+thorough)
	}
	if a.Threads {
		flags = append(flags, "--with="+threads)
	}
	return flags
}

// flagChecker is shared, because a program's scenario is read again for each saved plan.
var flagChecker = sync.OnceValue(func() *external.Checker { return external.New(currentAdjustments().Checker, "") })

// adjust changes a scenario that has just been read.
func adjust(d described) error {
	a, s := currentAdjustments(), d.Scenario
	if len(a.Checker) > 0 && d.runsPrograms() {
		private.Of(s).Sources = append(private.Of(s).Sources, flagChecker())
	}
	for _, checker := range private.Of(s).Sources {
		if !a.InTest { // a test is neither resumed nor merged
			checker.WatchFiles()
		}
	}
	if a.LongestOutage != 0 {
		private.Of(s).Limits.LongestOutage = clock.Span(a.LongestOutage)
	}
	private.Of(s).Thorough = private.Of(s).Thorough || a.isThorough() && d.runsPrograms()
	private.Of(s).Threads = private.Of(s).Threads || a.Threads && d.runsPrograms()
	if s.System != nil {
		s.System.Packages, s.System.TimeLimit = a.Packages, a.TimeLimit
	}
	if a.NoEnsemble {
		private.Of(s).RemoveEnsemble(s)
	}
	if a.NoFaults {
		private.Of(s).RemoveFaults(s)
	}
	if a.Expect != "" {
		s.GuestChecks.Strict, private.Of(s).Expected = true, verdict.Pattern(a.Expect).Selects
	}
	if err := private.Of(s).LimitSessions(s, a.MinSession, a.MaxSession); err != nil {
		return usage("--min-session and --max-session: %v", err)
	}
	return nil
}

// maxTimeLimit keeps the wait for a stuck program short in real time.
const maxTimeLimit = 24 * time.Hour

// admitAdjustments refuses a checker or a limit that the scenario would ignore.
func admitAdjustments(s *scenarios.Scenario) error {
	a := currentAdjustments()
	if _, isRead := source(s); !isRead && a.MinSession+a.MaxSession != 0 {
		return usage("--min-session and --max-session go with a program or a scenario file; %s is neither", s.Name)
	}
	if _, isRead := source(s); !isRead && (a.LongestOutage != 0 || a.Thorough) {
		return usage("--longest-outage and --with thorough go with a program or a scenario file; %s is neither", s.Name)
	}
	if _, isRead := source(s); !isRead && a.Threads {
		return usage("--with threads goes with a program or a scenario file; %s is neither", s.Name)
	}
	if a.TimeLimit > maxTimeLimit {
		return usage("--time-limit is %v; it must be at most %v", a.TimeLimit, maxTimeLimit)
	}
	if a.TimeLimit != 0 && len(s.Draw(1).Finish) == 0 {
		return usage("--time-limit goes with a program that must finish; add --finish, or finish: true to its role")
	}
	if len(a.Packages) > 0 && s.System == nil {
		return usage("--packages goes with a program, or a scenario file that has roles; %s is neither", s.Name)
	}
	if len(a.Checker) > 0 && len(private.Of(s).Sources) == 0 {
		return usage("--checker goes with a program, or a scenario file that has roles; %s is neither", s.Name)
	}
	return nil
}
