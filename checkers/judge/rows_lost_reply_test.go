package judge

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

func afterLostReply() *story {
	s := &story{log: history.Log{End: &history.End{}}}
	s.at(1).fact(history.Fact{Kind: factkind.ReplyLost, Client: 1, Guest: &history.Guest{Write: &recorded.Write{Function: "place"}}})
	return s.at(2)
}

func (s *story) failsItsTest(message string, lines ...string) outcome.Finding {
	f := s.crashes(message, lines...)
	f.Rule = lostreply.Rule
	return f
}

func TestOnlyTheLostConnectionItselfIsExcused(t *testing.T) {
	const loss, handling = "ConnectionLossException: /a", "During handling of the above exception, another exception occurred:"
	for _, c := range []struct {
		message string
		lines   []string
		want    recorded.Ruling
	}{
		{loss, nil, recorded.Harmless},
		{"StoreException: no", []string{"StoreException: no", "Caused by: " + loss}, recorded.Harmless},
		{"AssertionError: unexpected " + loss, nil, recorded.Doubted},
		{"AssertionError: 2 orders", []string{loss, "AssertionError: 2 orders"}, recorded.Stands},
		{"NodeExistsError", []string{"ConnectionLoss", handling, "NodeExistsError"}, recorded.Stands},
		{"KeyError: 'a'", []string{"ConnectionLoss", handling, "KeyError: 'a'"}, recorded.Stands},
	} {
		s := afterLostReply()
		require.Equal(t, c.want, s.ruling(t, Run{}, s.failsItsTest(c.message, c.lines...)), c.message)
	}
}

func TestAnExpiryAfterALostReplyIsADoubt(t *testing.T) {
	s := afterLostReply()
	s.fact(history.Fact{Kind: factkind.NotResumed, Client: 1})
	require.Equal(t, recorded.Doubted, s.ruling(t, Run{}, s.failsItsTest("AssertionError: the lock is gone")))
}
