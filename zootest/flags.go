package zootest

import (
	"cmp"
	"flag"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/zootest/internal/testcache"
)

// These flags choose what one invocation does, and are no settings of a test. Each has an environment variable that means the same.
var (
	seedFlag  = text("seed", "hunt this seed only")
	planFlag  = text("plan", "run this plan, a file or a line zb1:..., instead of hunting")
	outFlag   = text("out", "directory for reports of failures (default: zoobreak-out, or that of go test -artifacts)")
	breakFlag = text("break", "with a plan or a seed: stop before the event with this number, in the debugger if one is attached")
	exactFlag = boolean("exact", "fail unless runs are deterministic")
	orderFlag = text("schedule", "goroutine order: fifo, random:7, pct:7, random-fine:7 or pct-fine:7")
)

func text(name, usage string) *string {
	env := variable(name)
	return flag.String("zoobreak."+name, os.Getenv(env), usage+" ("+env+")")
}

// boolean is text that may stand alone, for true. Like the others it is parsed by the test, which can say what is wrong with a variable.
func boolean(name, usage string) *string {
	env := variable(name)
	value := os.Getenv(env)
	flag.Var((*booleanText)(&value), "zoobreak."+name, usage+" ("+env+")")
	return &value
}

type booleanText string

func (b *booleanText) IsBoolFlag() bool { return true }
func (b *booleanText) String() string   { return string(*b) }

func (b *booleanText) Set(s string) error {
	*b = booleanText(s)
	return nil
}

// variable names what means the same as a flag.
func variable(flag string) string { return settings.VariableOf(flag) }

// dependOnVariables reads them once more. Go test notes only what is read while tests run: without this it would answer
// ZOOBREAK_SEEDS=1..100000 with the pass of 200 seeds that it has in its cache.
func dependOnVariables() {
	flag.VisitAll(func(f *flag.Flag) {
		if name, ours := strings.CutPrefix(f.Name, "zoobreak."); ours {
			os.Getenv(variable(name))
		}
	})
	dependOnTypos()
}

// dependOnTypos keeps a cached pass from hiding the error of a misspelled variable. Go test does not note os.Environ.
var dependOnTypos = sync.OnceFunc(func() {
	if testcache.Enabled() {
		for _, name := range settings.Typos() {
			os.Getenv(name)
		}
	}
})

// given reports whether a flag is on the command line: what is there counts more than the environment, which is meant
// for many packages.
func given(name string) (there bool) {
	flag.Visit(func(f *flag.Flag) { there = there || f.Name == "zoobreak."+name })
	return there
}

// takeSeedFlag lets -zoobreak.seed replace the settings that choose the seeds.
func (h *goTest) takeSeedFlag() {
	h.t.Helper()
	if chosen(h.t) == "seed" {
		seed, err := scenarios.ParseSeed(*seedFlag)
		refuse(h.t, "seed", err)
		h.test.Settings.Seeds, h.test.Settings.For = seed.Alone(), 0
	}
}

// chosen names the flag that says what to hunt; empty is none.
func chosen(t *testing.T) string {
	t.Helper()
	var said, there []string
	for _, f := range []struct{ name, value string }{{"seed", *seedFlag}, {"seeds", settingFlags["seeds"].String()}, {"for", settingFlags["for"].String()}} {
		if f.value != "" {
			there = append(there, f.name)
		}
		if f.value != "" && given(f.name) {
			said = append(said, f.name)
		}
	}
	if len(said) > 0 {
		there = said
	}
	if len(there) > 1 {
		t.Fatalf("zootest: -zoobreak.%s exclude each other", strings.Join(there, " and -zoobreak."))
	}
	return strings.Join(there, "")
}

// refuse fails the test with what is wrong with a flag, if anything is.
func refuse(t *testing.T, name string, err error) {
	t.Helper()
	if err != nil {
		t.Fatalf("zootest: -zoobreak.%s: %v", name, err)
	}
}

// schedule returns the order of goroutines that is asked for; the zero value is another one in each run.
func schedule(t *testing.T) (s guest.Schedule) {
	t.Helper()
	if *orderFlag == "" {
		return s
	}
	s, err := guest.ParseSchedule(*orderFlag)
	refuse(t, "schedule", err)
	return s
}

// isOn returns the value of a boolean flag, or otherwise if it is not set.
func isOn(t *testing.T, name, value string, otherwise bool) bool {
	t.Helper()
	if strings.TrimSpace(value) == "" {
		return otherwise
	}
	on, err := settings.ParseSwitch(value)
	refuse(t, name, err)
	return on
}

// demandExact fails the test if guests are to repeat exactly and do not.
func (h *goTest) demandExact() {
	h.t.Helper()
	if isOn(h.t, "exact", *exactFlag, false) && !h.scenario.Exact() {
		h.t.Fatalf("zootest: -zoobreak.exact: on the stock Go runtime a replay may differ, and there is no other, because %s", h.whyStock())
	}
}

// timeout is what go test allows all tests together, if they have a deadline.
func timeout() time.Duration {
	return flag.Lookup("test.timeout").Value.(flag.Getter).Get().(time.Duration)
}

// out returns the directory for reports.
func out(t *testing.T) string {
	if *outFlag == "" && keepsArtifacts() {
		return t.ArtifactDir()
	}
	return inPackage(cmp.Or(*outFlag, "zoobreak-out"))
}

func keepsArtifacts() bool {
	f := flag.Lookup("test.artifacts")
	return f != nil && f.Value.String() == "true"
}
