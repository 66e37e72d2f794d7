package collections_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/collections"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// record makes a history of sequential operations, each written "name|args|result". A result of ? is an unknown
// outcome, and "probe" is the successful probe.
func record(script string) *history.Log {
	l := &history.Log{}
	for i, line := range strings.Split(script, "; ") {
		part := strings.Split(line+"||", "|")
		op, status := history.Op{Client: 1, Process: i + 1, Kind: history.Operation, Name: part[0], Args: history.JSON(part[1])}, history.OK
		if part[0] == "probe" {
			op.Kind = history.Probe
		}
		if op.Result = history.JSON(part[2]); part[2] == "?" {
			op.Result, op.Error, status = "", "timeout", history.Unknown
		}
		l.Return(l.Call(0, op), 0, status, nil)
	}
	return l
}

func TestRules(t *testing.T) {
	set, log, queue, acked, fifo := collections.Set(), collections.Log(), collections.Queue(false), collections.Queue(true), collections.FIFO()
	prefix := collections.LogPrefix()
	for _, c := range []struct {
		checker      checkers.Checker
		script, want string
	}{
		{set, `add|"1"; add|"2"|?; add|"3"|?; probe; final read||["3","1"]`, ""},
		{set, `add|"1"; probe; final read||[]; final read||["1"]`, ""},
		{set, `add|"1"; probe; final read||["1"]; add|"2"`, ""},
		{set, `add|"1"; add|"2"; probe; final read||["1"]`, "SET-lost: missing after the faults"},
		{set, `add|"1"; probe; final read||["1","9"]`, "SET-unexpected: never written"},

		{log, `append|"1"|4; append|"2"|?; read||{}; append|"3"|9; probe; final read||{"4":"1","9":"3","11":"2"}`, ""},
		{log, `append|"1"|0; probe; final read||{}`, "LOG-lost: missing after the faults"},
		{log, `append|"1"|0; read||{"1":""}`, "LOG-unexpected: never written"},
		{log, `append|"1"|?; append|"2"|?; read||{"0":"1"}; read||{"0":"2"}`, "LOG-offsets: two values at one offset"},
		{log, `append|"1"|5; append|"2"|4`, "LOG-offsets: a later append gets a lower offset"},
		{log, `append|"1"|0; read||{"0":"1","1":"1"}`, "LOG-duplicate: one value at two offsets"},

		{collections.SetReadsLast(), `add|"1"|?; add|"2"|?; read||["1"]; probe; final read||["1"]`, ""},
		{collections.SetReadsLast(), `add|"1"|?; read||["1"]; probe; final read||[]`, "reads-last: missing after the faults"},
		{collections.LogReadsLast(), `append|"1"|?; read||{"0":"1"}; probe; final read||{}`, "reads-last: missing after the faults"},
		{prefix, `append|"1"|0; append|"2"|5; read||{"0":"1"}; probe; final read||{"0":"1","5":"2"}`, ""},
		{prefix, `append|"1"|0; append|"2"|1; read||{"1":"2"}; probe; final read||{"0":"1","1":"2"}`, "log-prefix: a read skips an acknowledged entry"},
		{prefix, `append|"1"|?; append|"2"|1; read||{"1":"2"}; probe; final read||{"0":"1","1":"2"}`, "log-prefix: an entry appears behind a reader"},

		{queue, `enqueue|"1"; enqueue|"2"; dequeue||"2"; dequeue||"1"; probe; dequeue||"1"; dequeue||""`, ""},
		{queue, `enqueue|"1"; dequeue||?; probe; dequeue||""`, ""},
		{acked, `enqueue|"1"; dequeue||?; probe; dequeue||""`, "QUEUE-lost: missing after the faults"},
		{queue, `enqueue|"1"; enqueue|"2"; dequeue||?; probe; dequeue||""`, "QUEUE-lost: missing after the faults"},
		{queue, `dequeue||"1"; enqueue|"1"`, "QUEUE-unexpected: never written"},
		{fifo, `enqueue|"1"; enqueue|"2"; dequeue||?; dequeue||"2"; dequeue||""`, ""},
		{fifo, `enqueue|"1"; enqueue|"2"; dequeue||"2"; dequeue||"1"`, "LIN-queue: taken out of order"},
		{fifo, `enqueue|"1"; dequeue||"1"; dequeue||"1"`, "LIN-queue: taken twice"},
	} {
		check := c.checker.Check(record(c.script))
		if c.want == "" {
			require.Equal(t, outcome.Pass, check.Verdict, "%s: %+v", c.script, check)
			continue
		}
		require.Len(t, check.Findings, 1, c.script)
		require.Equal(t, c.want, check.Findings[0].Signature, c.script)
	}
}

func TestAReadProvesNoLossUntilTheProbeHasSucceeded(t *testing.T) {
	require.Equal(t, outcome.Vacuous, collections.Set().Check(record(`add|"1"; final read||[]`)).Verdict)
}

func TestARunWithoutAnAcknowledgedWriteIsUndecided(t *testing.T) {
	check := collections.Acknowledged().Check(record(`add|"1"|?; probe; add|"2"`))
	require.Equal(t, outcome.Unknown, check.Verdict)
	require.Equal(t, "no write of the workload was acknowledged; the last error was: timeout", check.Reason)
	require.Equal(t, outcome.Pass, collections.Acknowledged().Check(record(`add|"1"; probe`)).Verdict)
}

func TestAnEmptyReadDoesNotShowThatReadsLast(t *testing.T) {
	check := collections.SetReadsLast().Check(record(`add|"1"|?; read||[]; probe; final read||[]`))
	require.Equal(t, outcome.Vacuous, check.Verdict)
}

func TestFindingsOfJobsSpeakOfJobs(t *testing.T) {
	require.Equal(t, outcome.Pass, collections.Jobs().Check(record(`submit|"1"; done|"1"; probe; final read||["1"]`)).Verdict)
	for script, signature := range map[string]string{
		`submit|"1"; submit|"2"; done|"1"; probe; final read||["1"]`: "QUEUE-lost: missing after the faults",
		`submit|"1"; done|"7"`: "QUEUE-unexpected: never written",
	} {
		findings := collections.Jobs().Check(record(script)).Findings
		require.Len(t, findings, 1, script)
		require.Equal(t, signature, findings[0].Signature)
		for _, text := range []string{findings[0].Message, findings[0].Headline, findings[0].Quote} {
			require.Contains(t, text, "job")
			require.NotRegexp(t, "writ|value|read", text)
		}
	}
}
