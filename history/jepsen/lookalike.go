package jepsen

import "slices"

// RegisterLookalike returns an *OtherWorkloadError for a transactional history whose operations are only :read and :write, or nil.
// A model of registers would accept it, and give a verdict that does not depend on what the database did.
func (h *History) RegisterLookalike() error {
	e := &OtherWorkloadError{Operations: len(h.Ops) + len(h.Nemesis)}
	switch {
	case h.onlyReadsBalances(): // a register that starts as nil would always fail
		e.Name, e.reason = "bank", "it only reads maps of balances"
	case h.isLongFork(): // a multi-register would always pass, because a read of nil matches any value
		e.Name, e.reason = "long-fork", "it writes 1 to each key once, and reads groups of keys"
	default:
		return nil
	}
	return e
}

func (h *History) onlyReadsBalances() (found bool) {
	for i := range h.Ops {
		op := &h.Ops[i]
		if op.F != "read" || op.Outcome == OK && !isBalances(op.Result) {
			return false
		}
		found = found || op.Outcome == OK
	}
	return found
}

// isBalances reports whether a value maps several accounts to numbers.
func isBalances(v Value) bool {
	entries, ok := v.Entries()
	for i := 1; ok && i < len(entries); i += 2 {
		ok = entries[i].isNumber()
	}
	return ok && len(entries) > 2
}

func (h *History) isLongFork() bool {
	written, reads := map[string]bool{}, 0
	for i := range h.Ops {
		op := &h.Ops[i]
		switch steps, ok := Transaction(op.Arg); {
		case !ok || slices.ContainsFunc(steps, func(s MicroOp) bool { return !s.Key.isNumber() }):
			return false
		case op.F == "read" && len(steps) > 1:
			reads++
		case op.F == "write" && len(steps) == 1 && steps[0].F == "w" && steps[0].Value.text == "1" && !written[steps[0].Key.text]:
			written[steps[0].Key.text] = true
		default:
			return false
		}
	}
	return len(written) > 1 && reads > 1
}
