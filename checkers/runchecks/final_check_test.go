package runchecks

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
)

func TestTheSignatureOfAFinalCheckHasItsError(t *testing.T) {
	const context = "\nCONTEXT:  PL/pgSQL function inline_code_block line 6 at ASSERT"
	for output, want := range map[string]string{
		"psql:a.sql:12: ERROR:  payment p-17 overdrew the wallet" + context: "; payment # overdrew the wallet",
		"psql:a.sql:12: ERROR:  payment p-3 was booked twice" + context:     "; payment # was booked twice",
		"the total is 100\nduplicates: 4, 5, 6":                             "; duplicates",
		"":                                                                  "",
	} {
		log := &history.Log{}
		for line := range strings.SplitSeq(output, "\n") {
			log.Add(history.Op{Kind: history.Note, Name: line, Status: history.OK, Call: log.Next(), Return: log.Next()})
		}
		log.Fact(history.Fact{Kind: history.FinalCheckEnded, Guest: &history.Guest{Failure: &history.ProcessFailure{Kind: history.Crashed, Exit: "exit code 3"}}})
		found := FinalCheck(engine.Rules{}).Check(log).Findings
		require.Len(t, found, 1)
		assert.Equal(t, "final-check: exit code 3"+want, found[0].Signature)
	}
}

func TestStatesFailure(t *testing.T) {
	for line, want := range map[string]bool{
		"f": true, "False": true, "ERROR: total is 99": true, "psql:a.sql:3: ERROR:  no table": true, "FAILED balance": true,
		"t": false, "FAILED: 0": false, "failed transfers: 3": false, "no errors": false,
	} {
		assert.Equal(t, want, StatesFailure(line), line)
	}
}
