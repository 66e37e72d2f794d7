//go:build linux && (amd64 || arm64)

package child

import (
	"bytes"
	"os"
	"path"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/rewrite"
)

// The system calls of a program enter the interpreter of forecasts through trampolines. Those of a Go program are beside the ones
// for its polls. Those of the C library are in the clock page, since a new mapping would move all later ones.

// libraryCallsFor returns the plan for the system calls of the file that a link of /proc leads to. It is empty unless that is the
// C library of Python. A JVM gains less than a fifth, and most other programs are too short-lived to repay the rewriting.
func (t *Thread) libraryCallsFor(link string) *rewrite.Plan {
	if !t.Process.group.policy.Forecasts || baseOfLink(link) != "libc.so.6" {
		return &rewrite.Plan{}
	}
	if !strings.HasPrefix(baseOfLink(t.Proc("exe")), "python") {
		return &rewrite.Plan{}
	}
	return cachedPlan(link, rewrite.Options{OnlyCalls: true})
}

func baseOfLink(link string) string {
	name, _ := os.Readlink(link)
	return path.Base(name)
}

// rewriteLibraryCalls uses the slot that has these trampolines already, or else a free one. Slots are never freed, because the
// copies of a template share them. Without a slot within reach, the calls trap.
func (t *Thread) rewriteLibraryCalls(plan *rewrite.Plan, bias uint64) error {
	g := t.Process.group
	for i := range uint64(arch.TrampolineSlots) {
		area := arch.Trampolines + i*arch.TrampolineSlotSize
		if !plan.Reaches(bias, area) {
			break
		}
		slot, edits := g.page[area-clockCode:][:arch.TrampolineSlotSize], editsOf(plan, bias, area)
		code := edits[0].code
		if isFree := [8]byte(slot) == [8]byte{}; len(code) <= len(slot) && (isFree || bytes.HasPrefix(slot, code)) {
			copy(slot, code)
			g.installInterpreter()
			return t.Process.write(edits[1:]...)
		}
	}
	return nil
}

// installInterpreter is called when a program gets code that enters it.
func (g *Group) installInterpreter() {
	copy(g.page[arch.ForecastCode-clockCode:], arch.Interpreter())
	g.forecast().IsRead = true
}
