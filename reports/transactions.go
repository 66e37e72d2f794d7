package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/isolation"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// Transactions draws the transactions of an anomaly, and the cycle between them if it is one. Each line begins with some spaces.
// It returns "" for any other finding.
func (f Finding) Transactions(spaces int) string {
	var b strings.Builder
	for i, t := range f.Finding.Transactions {
		if t.Next == nil {
			fmt.Fprintf(&b, "T%d  %s  (%s)\n", i+1, oneLine(t.Steps), oneLine(t.Origin))
			continue
		}
		entry, exit := "|  ", "|   v"
		if i == 0 {
			entry = "+->"
		}
		if i == len(f.Finding.Transactions)-1 {
			exit = "+---+"
		}
		fmt.Fprintf(&b, "%s T%d  %s  (%s)\n|   | %s: %s\n%s\n", entry, i+1, oneLine(t.Steps), oneLine(t.Origin), t.Next.Kind, oneLine(t.Next.Sentence), exit)
	}
	return indented(b.String(), spaces)
}

// transactionText describes an operation that the finding cites as a transaction. It returns "" for any other.
func transactionText(cited []outcome.Transaction, op *history.Op) string {
	i := slices.IndexFunc(cited, func(t outcome.Transaction) bool { return t.Call == op.Call })
	if i < 0 {
		return ""
	}
	return ended(op, fmt.Sprintf("commits T%d", i+1), fmt.Sprintf("runs T%d, which aborts", i+1))
}

// allowedAnomalies says which anomalies of transactions were seen that their isolation level allows, given the sum of the
// runs' threats. That shows what the test is able to provoke. It returns "" if no transactions were checked.
func allowedAnomalies(threats map[string]int) string {
	if threats[opname.Overlapping] == 0 {
		return ""
	}
	var seen []string
	for _, t := range isolation.Types() {
		if threats[opname.Allowed(t.String())] > 0 {
			seen = append(seen, t.String())
		}
	}
	if len(seen) == 0 {
		seen = []string{"none"}
	}
	return fmt.Sprintf("%s overlapped another; anomalies seen that the level allows: %s",
		printable.Count(threats[opname.Overlapping], "committed transaction"), strings.Join(seen, ", "))
}

// WithTransactions completes a scope, which may be nil, with what happened in its runs, and returns it. It adds the anomalies
// that were seen and are allowed, and withdraws the claims whose premises never occurred.
func (s *Scope) WithTransactions(threats map[string]int) *Scope {
	if s == nil {
		return nil
	}
	s.withdrawUnseen(threats)
	if text := allowedAnomalies(threats); text != "" {
		s.Checked = append(s.Checked, text)
	}
	return s
}
