//go:build amd64 || arm64

package trap

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/callsites/golang"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// A Go test's client gets all variables of its test, because any may be read. But Go's runtime copies them to its heap, and
// the layout of that decides later schedules, so a plan would replay exactly only in an equal environment. Therefore the
// process starts with placeholders, which are always the same. Once the runtime has copied those, and before any package is
// initialized, their copies are made to show the true variables.

const (
	mostVariables = 400
	variableSpace = 64 << 10 // bytes for all of them, in the value of the last placeholder
)

// earlyVariables are read before that, by the runtime or by C code.
var earlyVariables = []string{
	"GODEBUG", "GOGC", "GOMEMLIMIT", "GOMAXPROCS", "GOTRACEBACK", "GORACE", "LSAN_OPTIONS",
	"LD_LIBRARY_PATH", "LD_PRELOAD", "HOME", "PATH", "TMPDIR", "TZ",
}

var placeholders = func() (all []string) {
	for i := range mostVariables {
		all = append(all, fmt.Sprintf("ZOOBREAK_SPARE_%d=", i))
	}
	return append(all, "ZOOBREAK_SPARE="+strings.Repeat("-", variableSpace))
}()

// lateVariables are those that a process has yet to get.
type lateVariables struct {
	binary  *golang.Binary
	entries []string
}

// withPlaceholders returns the environment with which the first process starts. If its runtime cannot be read, or the
// variables do not fit, that is the true one.
func (h *host) withPlaceholders(executable string, env []string) []string {
	if h.guest.config.Companion == nil {
		return env
	}
	var early, late []string
	for _, entry := range env {
		if name, _, _ := strings.Cut(entry, "="); slices.Contains(earlyVariables, name) {
			early = append(early, entry)
		} else {
			late = append(late, entry)
		}
	}
	b := h.guest.goBinary(executable)
	if b == nil || len(late) > mostVariables || len(strings.Join(late, "")) > variableSpace {
		return env
	}
	h.lateVariables = &lateVariables{b, late}
	return append(early, placeholders...)
}

// giveVariables is called when a thread starts another. The runtime does that first for its monitor, just before the packages begin.
func (t *thread) giveVariables() {
	late := t.host.lateVariables
	if late == nil {
		return
	}
	var m remote.Memory
	given := false
	err := m.Visit(t.Thread, func() { given = late.binary.Loaded(t.auxv).ReplaceVariables(&m, len(placeholders), late.entries) })
	if err != nil {
		t.host.guest.abort("cannot be given its environment, because "+err.Error(), "report this, with the release of Go")
	}
	if given || err != nil {
		t.host.lateVariables = nil
	}
}
