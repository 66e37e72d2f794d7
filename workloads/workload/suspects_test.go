package workload

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/opname"
)

func TestSuspects(t *testing.T) {
	write := func(status history.Status) history.Op {
		return history.Op{Kind: edn.RegisterWrite, Name: "k1", Text: "7", Status: status}
	}
	read := func(key, value string) history.Op {
		return history.Op{Kind: edn.RegisterRead, Name: key, Text: value, Status: history.OK}
	}
	appended := func(value string, offset int64, status history.Status) history.Op {
		return history.Op{Kind: history.Operation, Name: Append, Args: toJSON(value), Result: toJSON(offset), Status: status}
	}
	log := history.Op{Kind: history.Operation, Name: Read, Result: toJSON(map[int64]string{0: "7", 1: "8"}), Status: history.OK}
	for i, c := range []struct {
		ops  []history.Op
		want string
	}{
		{[]history.Op{write(history.Fail), read("k1", "7")}, "failed write"},
		{[]history.Op{write(history.Fail), read("k1", "")}, ""},
		{[]history.Op{write(history.Unknown), read("k1", "7")}, ""},
		{[]history.Op{write(history.OK), read("k2", "7")}, "other key"},
		{[]history.Op{appended("8", 0, history.Fail), log}, "failed write"},
		{[]history.Op{appended("7", 1, history.OK), appended("8", 2, history.OK), log}, "shifted offsets"},
		{[]history.Op{appended("7", 0, history.OK), appended("8", 2, history.OK), log}, ""},
		{[]history.Op{appended("7", 1, history.OK), appended("8", 3, history.OK), log}, ""},
	} {
		got := ""
		for _, w := range Suspects(c.ops) {
			got += w.Subject
		}
		assert.Equal(t, c.want, got, "case %d", i)
	}
}

func TestAReadLooksLimitedOnlyIfNoFaultExplainsIt(t *testing.T) {
	warnings := func(returned int, facts ...history.Fact) []history.Warning {
		log, values := &history.Log{Facts: facts}, []string{}
		for i := range uint64(30) {
			values = append(values, strconv.FormatUint(i, 10))
			log.Ops = append(log.Ops, history.Op{Kind: history.Operation, Name: Add, Args: toJSON(values[i]), Status: history.OK, Call: i + 1, Return: i + 1})
		}
		log.Ops = append(log.Ops, history.Op{Kind: history.Operation, Name: opname.FinalRead, Result: toJSON(values[:returned]), Status: history.OK, Call: 99})
		return Workload{Kind: Set}.LimitedRead(log)
	}
	assert.Len(t, warnings(20), 1)
	assert.Len(t, warnings(20, history.Fact{Kind: history.Stopped, Seq: 25}), 1)
	assert.Empty(t, warnings(20, history.Fact{Kind: history.Stopped, Seq: 50}))
	assert.Empty(t, warnings(23))
	assert.Empty(t, warnings(30))
}

func TestASwapIsUnmatchedIfItSaysSoAndIsNeverRead(t *testing.T) {
	warnings := func(printed, read string) []history.Warning {
		ops := []history.Op{{Kind: edn.CompareAndSet, Text: "1 -> 2", Status: history.OK}, {Kind: edn.RegisterRead, Text: read, Status: history.OK}}
		return UnmatchedSwaps(ops, func(string) []string { return []string{printed} }, false)
	}
	for _, printed := range []string{"0", "UPDATE 0", "FAILURE", "false", "(nil)", `200 {"swapped": false}`} {
		assert.Len(t, warnings(printed, "1"), 1, printed)
		assert.Empty(t, warnings(printed, "2"), printed)
	}
	for _, printed := range []string{"", "1", "UPDATE 1", "revision 10"} {
		assert.Empty(t, warnings(printed, "1"), printed)
	}
}
