package hunt

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestALockThatNobodyGetsComesBeforeTheHangOfItsWaiter(t *testing.T) {
	hang := outcome.Finding{Rule: string(history.Hung), Class: outcome.Bug, Evidence: []uint64{20}}
	stall := outcome.Finding{Rule: programs.LockGranted, Class: outcome.Bug, Evidence: []uint64{10}}
	assert.Equal(t, []outcome.Finding{stall, hang}, ranked([]outcome.Finding{hang, stall}, true))
}
