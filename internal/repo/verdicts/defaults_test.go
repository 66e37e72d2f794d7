//go:build linux && (amd64 || arm64)

package verdicts

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestNoSettingInPlainGo(t *testing.T) {
	slowtest.EndToEnd(t)
	inGo("A", nil).checkWithNoSetting(t)
}

func TestNoSettingInTierB(t *testing.T) {
	slowtest.Rebuilds(t)
	inGo("B", nil).checkWithNoSetting(t)
}

func TestNoSettingWithTheCommand(t *testing.T) {
	slowtest.EndToEnd(t)
	f := withProcesses(prepareCommand)
	f.hasExitCodes = true
	f.checkWithNoSetting(t)
}

func TestNoSettingInPytest(t *testing.T) {
	slowtest.EndToEnd(t)
	withProcesses(preparePytest).checkWithNoSetting(t)
}

func TestNoSettingInJUnit(t *testing.T) {
	slowtest.EndToEnd(t)
	withProcesses(prepareJUnit).checkWithNoSetting(t)
}

// checkWithNoSetting hunts a correct program, and then one that fails after an error, which only a fault can cause.
func (f *frontEnd) checkWithNoSetting(t *testing.T) {
	p := program{Script: Script{
		Work: Register, Ending: Closes, GivesUp: Never, Session: 4, Rounds: 6, Clients: 1, Servers: 3,
		Invariant: f.hasExitCodes, // with a property the command runs a test, as in users' CI, and not ten times its seeds
		NoSetting: true, SharesNothing: f.isPlainGo,
	}}
	site := f.newProject(t, []program{p})
	correct := site.check(t, p)
	require.Equal(t, pass, correct.result(), correct.output)
	require.NotEmpty(t, rarest(correct.truth.marks(), "in-outage"), "no run had the long outage of a strong seed")

	p.Misdeeds = []Misdeed{{Mistake, InEveryRun("reconnect", 1)}}
	wrong := site.check(t, p)
	require.Contains(t, wrong.truth, Mistake.Done())
	require.Equal(t, finding, wrong.result(), wrong.output)
}

func TestHalfOfTheNewProgramsHaveNoSetting(t *testing.T) {
	f, count := inGo("B", allFaults), 0
	for number := range 40 {
		p := f.drawProgram(firstNewProgram + number)
		if len(p.settings())+len(p.With)+p.LongestOutage == 0 {
			count++
		}
	}
	require.Equal(t, 20, count)
}
