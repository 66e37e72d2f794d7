package reports

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestASelectorThatMatchesNothingListsTheClasses(t *testing.T) {
	aimed := map[string]map[string]int{"holder": nil, "delete:/lock/*": nil, "create:/lock": nil}
	for fault, want := range map[outcome.FaultCount]string{
		{Request: "delete:/lock/w-*"}:                    "no request matched [delete:/lock/w-*]; the run had the classes create:/lock, delete:/lock/*",
		{Request: "delete:/lock/*"}:                      "", // it came before the fault's time
		{Request: "+watch", Seen: 1}:                     "",
		{Request: "delete:/lock/w-*", Pattern: "simple"}: "",
	} {
		assert.Equal(t, want, UnmatchedSelectors(&outcome.Outcome{Aimed: aimed, Faults: []outcome.FaultCount{fault}}))
	}
}
