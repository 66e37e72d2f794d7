//go:build linux && (amd64 || arm64)

package verdicts

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/built"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

var (
	fresh    = flag.Int("new", 0, "hunt this `many` new programs in each front end, half of them with no setting")
	chosen   = flag.String("programs", "", "hunt the programs with these `numbers`, such as 7,20..29")
	variants = flag.Int("variants", 3, "how many hunts of each program have misdeeds")
	showAll  = flag.Bool("show", false, "log the output of the right verdicts too")
)

// zoobreak is the file of the command.
var zoobreak string

func TestMain(m *testing.M) {
	flag.Parse()
	var scratch string
	if *binaries == "" {
		dir, err := os.MkdirTemp("", "verdicts")
		if err != nil {
			panic(err)
		}
		scratch, *binaries = dir, dir
	}
	code := built.Run(m, func(command string) { zoobreak = command })
	os.RemoveAll(scratch)
	os.Exit(code)
}

func TestVerdictsInTierA(t *testing.T) {
	slowtest.LongOnly(t, "its runs can differ from one time to the next")
	inGo("A", tierAFaults).check(t, numbers(t, "1..8"))
}

func TestVerdictsInTierB(t *testing.T) {
	slowtest.Rebuilds(t)
	const acquiresOnlyInFurtherRuns, failsOnlyInAControlRun, crashesAtAGoodbye = "284633057", "95925787", "95925957"
	const panicsOnlyInAControlRun, relapsesWithoutFaults = "900338159", "60282523"
	const quitsAtItsOwnTimeout, failsWhenAPeerLeaves, keepsALostChild = "70510082", "70510163", "844680608"
	const hangsAfterAStaggeredStart, isKilledAsItQuits, quitsAfterAPause = "324129634", "136635796", "136633802"
	const panicsOnlyInTheBaseline, quitsWhileSlow = "348745215", "348744984"
	usual := strings.Join([]string{
		"1..8", acquiresOnlyInFurtherRuns, failsOnlyInAControlRun, crashesAtAGoodbye, panicsOnlyInAControlRun, relapsesWithoutFaults,
		quitsAtItsOwnTimeout, failsWhenAPeerLeaves, keepsALostChild, hangsAfterAStaggeredStart, isKilledAsItQuits,
		quitsAfterAPause, panicsOnlyInTheBaseline, quitsWhileSlow,
	}, ",")
	inGo("B", allFaults).check(t, numbers(t, usual))
}

func TestVerdictsOfGoProcesses(t *testing.T) {
	slowtest.EndToEnd(t)
	goAsProcesses().check(t, numbers(t, "1..3"))
}

func TestVerdictsOfTheCommand(t *testing.T) {
	slowtest.EndToEnd(t)
	const failsLikeItsThread, endsBeforeItsFault, leavesWithAGoodbye = "206209713", "235941719", "567260987"
	f := withProcesses(prepareCommand, Killed, ExitCode)
	f.hasExitCodes = true
	f.check(t, numbers(t, "1,"+failsLikeItsThread+","+endsBeforeItsFault+","+leavesWithAGoodbye))
}

func TestVerdictsInPytest(t *testing.T) {
	slowtest.LongOnly(t, "it makes a dozen hunts")
	const crashesAfterItsPeerGaveUp, failsBeforeItConnects = "997207977", "197364385"
	withProcesses(preparePytest, Killed).check(t, numbers(t, "2,"+crashesAfterItsPeerGaveUp+","+failsBeforeItConnects))
}

func TestVerdictsInJUnit(t *testing.T) {
	slowtest.LongOnly(t, "it compiles the library, and trains a class-data archive")
	withProcesses(prepareJUnit).check(t, numbers(t, "3"))
}

// numbers returns those of the programs to hunt: the usual ones, new ones, or the chosen ones.
func numbers(t *testing.T, usual string) (all []int) {
	list := usual
	if *chosen != "" {
		list = *chosen
	} else if *fresh > 0 {
		first := firstNewProgram + rand.IntN(firstNewProgram)
		list = fmt.Sprintf("%d..%d", first, first+*fresh-1)
	}
	t.Log("programs", list)
	for span := range strings.SplitSeq(list, ",") {
		var first, last int
		n, _ := fmt.Sscanf(span, "%d..%d", &first, &last)
		require.Positive(t, n, "-programs: %q is neither a number nor FIRST..LAST", span)
		for number := first; number <= max(first, last); number++ {
			all = append(all, number)
		}
	}
	return all
}

// project is where the hunts of one front end run, one after the other.
type project struct {
	dir          string
	witness      witness
	command      func(program) []string
	hasExitCodes bool

	hunts, committed, passedAnyway, withoutVerdict, wrong int
	certain                                               map[Kind]int // the hunts with a certain misdeed, by their first
	cpu                                                   time.Duration
	huntsWithNoSetting, wrongWithNoSetting                int
}

func (f *frontEnd) newProject(t *testing.T, programs []program) *project {
	dir := t.TempDir()
	return &project{dir: dir, command: f.prepare(t, dir, programs), hasExitCodes: f.hasExitCodes, witness: newWitness(t), certain: map[Kind]int{}}
}

func (f *frontEnd) check(t *testing.T, numbers []int) { f.checkVariants(t, numbers, *variants) }

func (f *frontEnd) checkVariants(t *testing.T, numbers []int, variants int) {
	var programs []program
	for _, number := range numbers {
		programs = append(programs, f.drawProgram(number))
	}
	site := f.newProject(t, programs)
	for _, p := range programs {
		correct := site.check(t, p)
		if r := correct.result(); r == finding || r != pass && len(correct.truth.marks()) == 0 {
			continue
		}
		require.NotEmpty(t, correct.truth.marks(), "program %d has reported nothing:\n%s", p.number, correct.output)
		for variant := range variants {
			p.Misdeeds = f.drawMisdeeds(p, variant, correct.truth.marks())
			site.check(t, p)
		}
	}
	t.Logf("%d of %d verdicts are wrong; %d hunts had a certain misdeed, and %d of those passed; %d had no verdict; %.0f CPU s",
		site.wrong, site.hunts, site.committed, site.passedAnyway, site.withoutVerdict, site.cpu.Seconds())
	t.Logf("with no setting, %d of %d verdicts are wrong", site.wrongWithNoSetting, site.huntsWithNoSetting)
	t.Log("certain misdeeds:", site.certain)
	require.Positive(t, site.committed, "no puppet has committed its misdeed")
}

func (site *project) check(t *testing.T, p program) hunt {
	h := site.hunt(t, p)
	site.hunts++
	if p.NoSetting {
		site.huntsWithNoSetting++
	}
	if h.result() == noVerdict {
		site.withoutVerdict++
	}
	for kind := range traces {
		isScripted := slices.ContainsFunc(p.Misdeeds, func(m Misdeed) bool { return m.Kind == kind })
		require.True(t, isScripted || !h.truth.has(kind.Began()), "the witness has seen %q, which no puppet can have reported", kind.Began())
	}
	if slices.ContainsFunc(p.Misdeeds, func(m Misdeed) bool { return h.truth.isCertain(m.Kind) }) {
		site.committed++
		site.certain[p.Misdeeds[0].Kind]++
		if h.result() == pass {
			site.passedAnyway++
		}
	}
	details := fmt.Sprintf("%+v\ntruth: %v\n%s", p, h.truth, h.output)
	if broken := h.brokenLaw(); broken != "" {
		site.wrong++
		if p.NoSetting {
			site.wrongWithNoSetting++
		}
		repeat := fmt.Sprintf("make verdicts VERDICTS='-run %s -programs %d -variants %d -routine=%t'", t.Name(), p.number, *variants, *allWithRoutine)
		t.Errorf("broken law: %s\nrepeat: %s\n%s", broken, repeat, details)
	} else if *showAll {
		t.Log(details)
	}
	return h
}

func (site *project) hunt(t *testing.T, p program) hunt {
	for _, left := range []string{"testdata", "zoobreak-plans", "zoobreak-out"} {
		require.NoError(t, os.RemoveAll(filepath.Join(site.dir, left)))
	}
	script, err := json.Marshal(p.Script)
	require.NoError(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	words := site.command(p)
	c := exec.CommandContext(ctx, words[0], words[1:]...)
	c.Dir = site.dir
	c.Env = append(c.Environ(), "PUPPET="+string(script), "PUPPET_TRUTH="+site.witness.dir)
	c.Env = append(c.Env, p.settings()...)
	var output []byte
	events := site.witness.during(t, func() { output, err = c.CombinedOutput() })
	require.NotNil(t, c.ProcessState, "%v", err)
	site.cpu += c.ProcessState.UserTime() + c.ProcessState.SystemTime()
	return hunt{program: p, code: c.ProcessState.ExitCode(), hasExitCodes: site.hasExitCodes, output: string(output), truth: events}
}
