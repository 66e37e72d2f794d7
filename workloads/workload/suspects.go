package workload

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Suspects returns those warnings. A broken server can produce the same histories, so the violations stay findings.
func Suspects(ops []history.Op) (all []history.Warning) {
	writes := map[string]*history.Op{}
	var reads []*history.Op
	for i := range ops {
		switch op := &ops[i]; {
		case opname.IsWrite(op):
			writes[valueOf(op)] = op
		case returnsValues(op):
			reads = append(reads, op)
		}
	}
	for _, w := range []*history.Warning{failedButRead(reads, writes), readAtOtherKey(reads, writes), shiftedOffsets(reads, writes)} {
		if w != nil {
			all = append(all, *w)
		}
	}
	return all
}

func failedButRead(reads []*history.Op, writes map[string]*history.Op) *history.Warning {
	for _, read := range reads {
		for _, value := range valuesOf(read) {
			if write := writes[value]; write != nil && write.Status == history.Fail {
				return &history.Warning{
					Kind: warnings.InputSuspect, Subject: "failed write",
					Message: fmt.Sprintf("%s was reported at %s to have failed without effect (%.200s), but its value is read at %s",
						Describe(write), write.ReturnAt, cmp.Or(write.Error, "no reason given"), read.ReturnAt),
					Remedy: "report a failure only if the server has refused the call; after a timeout or a lost connection the outcome is unknown",
				}
			}
		}
	}
	return nil
}

func readAtOtherKey(reads []*history.Op, writes map[string]*history.Op) *history.Warning {
	for _, read := range reads {
		if write := writes[read.Text]; read.Kind == edn.RegisterRead && write != nil && write.Name != read.Name {
			return &history.Warning{
				Kind: warnings.InputSuspect, Subject: "other key",
				Message: fmt.Sprintf("a read of %s returns %s, which was written only to %s", read.Name, read.Text, write.Name),
				Remedy:  "use the given key in each call, and after a timeout open a new connection, so that a late reply is not taken for the next",
			}
		}
	}
	return nil
}

// shiftedOffsets requires the same shift of every entry. A log that drops or repeats an entry shifts only the later ones.
func shiftedOffsets(reads []*history.Op, writes map[string]*history.Op) *history.Warning {
	var shift int64
	for _, read := range reads {
		var entries map[int64]string
		if read.Result.Decode(&entries) != nil {
			return nil // not a log
		}
		for _, offset := range sorting.Keys(entries) {
			var appended int64
			if write := writes[entries[offset]]; write == nil || write.Status != history.OK || write.Result.Decode(&appended) != nil {
				continue
			}
			if appended == offset || shift != 0 && appended-offset != shift {
				return nil
			}
			shift = appended - offset
		}
	}
	if shift == 0 {
		return nil
	}
	return &history.Warning{
		Kind: warnings.InputSuspect, Subject: "shifted offsets",
		Message: fmt.Sprintf("every offset that append returns differs by %+d from the one that read returns", shift),
		Remedy:  "make both calls count from the same number; append must return the entry's offset, not the log's new length",
	}
}

// LimitedRead warns if the final read looks like one page of a longer result: it has a round number of values, and lacks one
// that was written when no fault or crash could lose it any more.
func (w Workload) LimitedRead(log *history.Log) []history.Warning {
	if w.Kind != Set && w.Kind != Log {
		return nil
	}
	count := 0
	for i := range log.Ops {
		if op := &log.Ops[i]; returnsValues(op) && opname.Is(op, opname.FinalRead) {
			count = len(valuesOf(op))
		}
	}
	var calmFrom uint64
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Kind == history.FaultOn || f.Kind == history.FaultOff || f.Kind == history.Stopped {
			calmFrom = f.Seq
		}
	}
	if !isPageSize(count) || !slices.ContainsFunc(w.Losses(log.Ops).Missing, func(x Written) bool { return x.Call > calmFrom }) {
		return nil
	}
	return []history.Warning{{
		Kind: warnings.InputSuspect, Subject: "limited read",
		Message: fmt.Sprintf("the final read returns exactly %d values, and lacks one that no fault followed, so it may return only one page", count),
		Remedy:  "make read return everything: remove its limit, or follow its cursor to the end",
	}}
}

// isPageSize reports whether people choose such a limit. An inclusive range from 0 gives one more.
func isPageSize(n int) bool {
	return n >= 10 && (n%10 <= 1 || n%25 == 0 || n&(n-1) == 0)
}

// noMatch matches how command-line clients end their output if a conditional write has changed nothing, and a false field of JSON.
var noMatch = regexp.MustCompile(`(?i)(^|[\s(])(0|f|false|failure|nil|null)\)?$|":\s*false\b`)

// UnmatchedSwaps warns about an acknowledged compare-and-set whose output says that it did not match. It is silent if one
// that has taken effect printed the same. Output returns what the command for a value printed, or the reply to its built-in call.
func UnmatchedSwaps(ops []history.Op, output func(value string) []string, builtIn bool) []history.Warning {
	var denied []*history.Op
	read := map[string]bool{}
	printed := func(op *history.Op) string { return strings.Join(output(valueOf(op)), " ") }
	for i := range ops {
		switch op := &ops[i]; {
		case op.Status != history.OK:
		case op.Kind == edn.RegisterRead:
			read[op.Text] = true
		case op.Kind == edn.CompareAndSet && noMatch.MatchString(printed(op)):
			denied = append(denied, op)
		}
	}
	if len(denied) == 0 || slices.ContainsFunc(denied, func(op *history.Op) bool { return read[valueOf(op)] }) {
		return nil
	}
	remedy := "make the command exit with 200"
	if builtIn {
		remedy = "name that field under matched"
	}
	return []history.Warning{{
		Kind: warnings.InputSuspect, Subject: "unmatched cas",
		Message: DescribeOutput(denied[0], printed(denied[0]), builtIn) + ", and its value is never read",
		Remedy:  "if that means that the old value did not match, " + remedy,
	}}
}

// DescribeOutput says that a write counted as acknowledged in spite of its output.
func DescribeOutput(op *history.Op, output string, builtIn bool) string {
	if builtIn {
		return fmt.Sprintf("%s counts as acknowledged, but got the reply %#.200q", Describe(op), output)
	}
	return fmt.Sprintf("the command for %s exited with 0, but printed %.200q", Describe(op), output)
}
