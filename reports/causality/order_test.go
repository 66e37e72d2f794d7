package causality_test

import (
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/causality"
)

// at is an instant in milliseconds.
func at(ms int) clock.Instant { return clock.Instant(ms) * clock.Instant(time.Millisecond) }

// told is a finding of servers that each say something at given instants, in the order of time.
func told(messages []reports.Message, facts ...history.Fact) reports.Finding {
	for i := range facts {
		facts[i].Seq, facts[i].Kind, facts[i].Note = uint64(i+1), history.Role, "leading"
	}
	return reports.Finding{Outcome: &outcome.Outcome{History: &history.Log{Facts: facts}}, Messages: messages}
}

func message(from, to string, sent, came int) reports.Message {
	return reports.Message{Sent: at(sent), At: at(came), From: from, To: to, Bytes: 1}
}

// What a server did before it sent something can have influenced whoever got that, and nothing else can.
func TestOnlyMessagesCarryInfluence(t *testing.T) {
	facts := []history.Fact{{Server: 1, At: at(1)}, {Server: 1, At: at(5)}, {Server: 2, At: at(6)}, {Server: 2, At: at(9)}, {Server: 3, At: at(20)}}
	for name, x := range map[string]struct {
		messages []reports.Message
		before   string // pairs of events
	}{
		"nobody says anything":             {nil, "0<1 2<3 "},
		"a message sent between two":       {[]reports.Message{message("server 1", "server 2", 3, 7)}, "0<1 0<3 2<3 "},
		"one that comes before both":       {[]reports.Message{message("server 1", "server 2", 1, 4)}, "0<1 0<2 0<3 2<3 "},
		"one that is sent at that instant": {[]reports.Message{message("server 1", "server 2", 5, 9)}, "0<1 0<3 1<3 2<3 "},
		"by way of a host that says nothing": {
			[]reports.Message{message("server 1", reports.Outside, 6, 7), message(reports.Outside, "server 3", 8, 10)}, "0<1 0<4 1<4 2<3 ",
		},
		"what that host sent before it heard": {
			[]reports.Message{message("server 1", reports.Outside, 6, 8), message(reports.Outside, "server 3", 7, 10)}, "0<1 2<3 ",
		},
		"and on to the next": {
			[]reports.Message{message("server 1", "server 2", 2, 8), message("server 2", "server 3", 8, 10)}, "0<1 0<3 0<4 2<3 2<4 ",
		},
	} {
		t.Run(name, func(t *testing.T) {
			o, got := causality.Of(told(x.messages, facts...)), ""
			for a := range o.Events {
				for b := range o.Events {
					if o.Before(a, b) {
						got += fmt.Sprintf("%d<%d ", a, b)
					}
				}
			}
			require.Equal(t, x.before, got)
		})
	}
}

// Whatever is sent when, it is an order: nothing comes before itself, and the past has a past.
func TestItIsAnOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var facts []history.Fact
		now := 0
		for range rapid.IntRange(1, 15).Draw(t, "events") {
			now += rapid.IntRange(0, 3).Draw(t, "pause")
			facts = append(facts, history.Fact{Server: rapid.IntRange(1, 4).Draw(t, "server"), At: at(now)})
		}
		var messages []reports.Message
		for range rapid.IntRange(0, 15).Draw(t, "messages") {
			server := func(s string) string { return fmt.Sprint("server ", rapid.IntRange(1, 4).Draw(t, s)) }
			sent := rapid.IntRange(0, now).Draw(t, "sent")
			messages = append(messages, message(server("from"), server("to"), sent, sent+rapid.IntRange(1, 9).Draw(t, "takes")))
		}
		requireOrder(t, causality.Of(told(messages, facts...)))
	})
}

func requireOrder(t require.TestingT, o *causality.Order) {
	for a := range o.Events {
		require.False(t, o.Before(a, a))
		for b := range o.Events {
			if !o.Before(a, b) {
				continue
			}
			require.False(t, o.Before(b, a), "%d and %d", a, b)
			require.LessOrEqual(t, o.Events[a].At, o.Events[b].At)
			for c := range o.Events {
				require.True(t, !o.Before(b, c) || o.Before(a, c), "%d, %d, %d", a, b, c)
			}
		}
	}
}

func lostUpdate(t *testing.T) reports.Finding {
	f, err := hunt.Open(filepath.Join("..", "page", "testdata", "lost-update"))
	require.NoError(t, err)
	return f
}

// The holder that stood still could not know that another had written: that is what is wrong with its write.
func TestTheConeOfALostUpdate(t *testing.T) {
	slowtest.Mark(t)
	f := lostUpdate(t)
	requireOrder(t, causality.Of(f))
	c := causality.ConeOf(f)
	require.Equal(t, []int{202, 5}, []int{c.Of, len(c.Pasts)})
	require.Less(t, c.Events, 130, "what the servers did afterwards is no part of it")
	last := c.Pasts[4]
	require.Equal(t, "client B begins to write the counter of /lock = 1", last.Text)
	require.Equal(t, []string{"client A writes the counter of /lock = 1 (version 1), at 5.194027s"}, last.Unaware)
	require.Contains(t, last.Hosts, reports.Reach{Host: "client A", Event: 134, At: 1577053425}, "it waited for the lock by then")
	for _, p := range c.Pasts[:4] {
		require.Empty(t, p.Unaware, p.Text)
	}

	// A's write was answered before B asked: had B been told anything since, it could have known.
	f.Messages = append(f.Messages, message("client A", "client B", 5500, 5600))
	require.Empty(t, causality.ConeOf(f).Pasts[4].Unaware)
}

func TestWithoutMessagesThereIsNoCone(t *testing.T) {
	f := lostUpdate(t)
	f.Messages = nil
	require.Nil(t, causality.ConeOf(f))
	require.Nil(t, causality.ConeOf(reports.Finding{Outcome: &outcome.Outcome{}}))
}
