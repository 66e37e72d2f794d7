package apache

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestAnExpiryIsFalseOnlyIfTheLeaderHadNotDecidedIt(t *testing.T) {
	var (
		stepsDown  = history.Fact{Kind: history.Role, Server: 3}
		closes     = history.Fact{Kind: history.SessionClosing, Server: 3, Session: 7}
		commitsOld = history.Fact{Kind: history.Applied, Server: 3, Session: 8, Xid: 1}
		commitsNew = history.Fact{Kind: history.Applied, Server: 3, Session: 8, Xid: 2}
	)
	for name, c := range map[string]struct {
		after []history.Fact
		stays bool
	}{
		"the leader steps down":            {[]history.Fact{commitsOld, stepsDown}, false},
		"its proposal comes late":          {[]history.Fact{closes, commitsNew}, false},
		"it commits a later request first": {[]history.Fact{commitsNew, closes, stepsDown}, true},
		"only a follower stops":            {[]history.Fact{{Kind: history.Stopped, Server: 1}}, true},
	} {
		log := &history.Log{}
		log.Fact(history.Fact{Kind: history.Established, Server: 3})
		log.Call(0, history.Op{Client: 2, Kind: history.Wire, Session: 8, Xid: 1})
		log.Call(0, history.Op{Client: 1, Kind: history.Event, Name: "session expired", Session: 7})
		log.Call(0, history.Op{Client: 2, Kind: history.Wire, Session: 8, Xid: 2})
		for _, f := range c.after {
			log.Fact(f)
		}
		told := outcome.Finding{Rule: witness.ToldOfEnd, Class: outcome.Bug, Evidence: []uint64{log.Ops[1].Call}}
		require.Equal(t, c.stays, !NeedsUnseenExpiry(log, told), name)
	}
}
