package hunt_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Reports, which know nothing of faults but their names, have words for each.
func TestReportsSayWhatEveryFaultDoes(t *testing.T) {
	for _, i := range fault.Kinds() {
		if i.Kind == fault.Stop { // its parts describe it
			continue
		}
		log := &history.Log{}
		log.Fact(history.Fact{Kind: history.FaultOn, Note: "at 1s for 1s " + string(i.Kind) + " server 1"})
		text := reports.Events(reports.Finding{Outcome: &outcome.Outcome{History: log}})[0].Text
		require.Regexp(t, `^begins: .* \(`+string(i.Kind)+`\)$`, text, "a new kind needs a row in reports/faults.go")
	}
}
