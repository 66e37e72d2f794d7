package apache

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func (s *script) details(name step) (all []string) {
	for i := range s.log.Facts {
		if f := &s.log.Facts[i]; isStep(f, name) {
			all = append(all, f.Service.Detail)
		}
	}
	return all
}

func TestAnElectionIsExplainedByTheVotes(t *testing.T) {
	s := newScript()
	s.store(1, 2, zxid(1, 1))
	s.store(2, 1, zxid(1, 1), zxid(1, 2))
	s.prints(2, "INFO QuorumPeer - LOOKING", "INFO E - New election. My id = 2, proposed zxid=0x100000002")
	s.prints(1, "INFO QuorumPeer - LOOKING", "INFO E - New election. My id = 1, proposed zxid=0x100000001",
		"INFO E - Notification: my state:LOOKING; n.sid:3, n.state:LOOKING, n.leader:3, n.round:0x1",
		"INFO E - Notification: my state:LOOKING; n.sid:2, n.state:LOOKING, n.leader:1, n.round:0x1", "INFO QuorumPeer - LEADING")
	require.Equal(t, []string{
		"wins the election: its vote (epoch 2, zxid 0x100000001) beats server 2's (epoch 1, zxid 0x100000002), because the epoch is compared first",
	}, s.details(wins))

	s.prints(2, "WARN Learner - Truncating log to get in sync with the leader 0x100000001")
	require.Equal(t, []string{"truncates its log after 0x100000001, which removes 0x100000002 (create /0x100000002)"}, s.details(truncates))
}

func TestAnEpochIsReportedOnlyIfItIsSavedAheadOfTheLog(t *testing.T) {
	s, _ := twoWrites()
	s.link(3, 2).send(typeDiff, zxid(1, 2)).newLeader(2)
	s.store(1, 2, zxid(1, 1), zxid(1, 2))
	s.store(2, 2, zxid(1, 1))
	for server := 1; server <= 2; server++ {
		s.prints(server, "INFO Learner - Learner received NEWLEADER message", "INFO QuorumPeer - Peer state changed: following - synchronization")
	}
	require.Equal(t, []string{"saves currentEpoch 2, although its log still ends at 0x100000001"}, s.details(savesEpoch))
}
