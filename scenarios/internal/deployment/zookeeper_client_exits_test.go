package deployment

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

func TestAnExitAtAnUnansweredPingIsALoss(t *testing.T) {
	for lastHeard, isLoss := range map[float64]bool{6: true, 8.5: false} {
		var l sessionLog
		l.start(0)
		l.connect(broker, 1, 0, lastHeard, false)
		l.fault(6, 9)
		exit := clientExit{index: held.Of(l.Sorted()), client: broker, at: second(9)}
		assert.Equal(t, isLoss, exit.loss() != nil, "last heard at %v s", lastHeard)
	}
}

func TestAnExitAtAResetIsALossEvenIfTheTrafficShowsNoBreak(t *testing.T) {
	for hit, isLoss := range map[int]bool{broker: true, broker + 1: false} {
		var l sessionLog
		l.start(0)
		l.connect(broker, 1, 0, 1, false)
		l.Fact(history.Fact{Kind: history.FaultOn, At: second(1), Fault: &history.Fault{Kind: "reset"}, Hosts: &history.Hosts{Clients: []int{hit}}})
		exit := clientExit{index: held.Of(l.Sorted()), client: broker, at: second(1)}
		assert.Equal(t, isLoss, exit.loss() != nil, "client %d was hit", hit)
	}
}
