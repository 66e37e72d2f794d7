//go:build linux && (amd64 || arm64)

package trap

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/trap/budget"
)

// joinBudget makes the host count towards the limits of its run.
func (h *host) joinBudget() {
	if h.guest.config.Budget == nil || h.rules.NoResourceLimits {
		return
	}
	h.budget = h.guest.config.Budget
	h.budget.Add(h)
	h.group.Watch(h.budget.CheckMemory)
}

func (h *host) leaveBudget() {
	if h.budget != nil {
		h.budget.Remove(h)
	}
}

// Tasks implements budget.Host.
func (h *host) Tasks() (processes, threads int) { return len(h.processes), len(h.threads) }

// Memory implements budget.Host.
func (h *host) Memory(exact bool) (bytes int64) {
	for _, p := range h.processes {
		if !p.ended && p.vforker == nil { // that one has its parent's memory
			bytes += p.real.Memory(exact)
		}
	}
	return bytes
}

// Exceeds implements budget.Host.
func (h *host) Exceeds(e *budget.Exceeded) {
	h.over = true
	h.guest.abort(e.Error(), e.Remedy)
}

// reportInstructions names the instructions whose results come from the real processor, as likely sources if two runs differ.
func (h *host) reportInstructions() {
	for all := h.group.Unsimulated(); h.reported < len(all); h.reported++ {
		in := all[h.reported]
		cause := "has the instruction " + in.Name + " in " + in.File + ", where it cannot be simulated"
		h.guest.config.Limit(h.guest.limit(history.RealInput, cause, "if runs differ, let it use clock_gettime or getrandom instead"))
	}
}
