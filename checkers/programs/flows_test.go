package programs_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/wire"
)

// flow writes steps such as "1 arrived, 2 enqueued x". The barrier has two parties, and it or the queue is called /f.
func (s *script) flow(steps string) *script {
	for step := range strings.SplitSeq(steps, ", ") {
		words := append(strings.Fields(step), "")
		client, _ := strconv.Atoi(words[0])
		switch verb, item := words[1], words[2]; verb {
		case "returns":
			s.tell(client, history.Returned, "", nil)
		case "dies":
			s.tell(client, history.ClientStopped, "", nil)
		case "expires":
			s.fact(history.Fact{Kind: history.SessionExpired, Server: 1, Session: s.session[client]})
		case "opens":
			s.tell(client, factkind.DeclaredArrived, "/f", &history.Guest{Parties: 1})
			s.flow(words[0] + " passed")
		case "watches":
			s.send(client, history.Op{Name: "getChildren", Path: "/f", Watches: true}, history.OK)
		case "puts":
			s.flow(words[0] + " enqueuing " + item)
			s.change(wire.Path("/f/n"+item), 0, `{"id":"`+item+`"}`)
			s.log.Facts[len(s.log.Facts)-2].Session = s.session[client] // the author
			s.flow(words[0] + " enqueued " + item)
		case "notes":
			s.change(wire.Path("/receipts/"+item), 0, "")
		case "deletes":
			s.change(wire.Path("/f/n"+item), 0)
		default:
			s.tell(client, history.FactKind("declared."+verb), "/f", &history.Guest{Parties: 2, Data: item})
		}
	}
	return s
}

func (s *script) awaitFlows() *script {
	s.at(healed+time.Minute).tell(0, factkind.FlowsAwaited, "", &history.Guest{Patience: time.Minute})
	return s
}

func flowFinds(t *testing.T, steps string, want ...string) {
	t.Helper()
	t.Log(steps)
	begin().flow(steps).heal().awaitFlows().finds(t, want...)
}

const fullRound = "1 arrived, 2 arrived, 1 passed, 2 passed, "

func TestBarrierHolds(t *testing.T) {
	const early = "barrier-holds: passed early"
	flowFinds(t, "1 arrived, 1 passed", early)
	flowFinds(t, "1 arrived, 1 arrived, 1 passed", early)
	flowFinds(t, "1 arrived, 1 dies, 1 arrived, 1 passed", early)
	flowFinds(t, fullRound+"1 arrived, 1 passed", early)
	flowFinds(t, fullRound+"1 leaving, 1 left", "barrier-holds: left early")
	flowFinds(t, "1 passed", "barrier-holds: a declaration is missing")

	flowFinds(t, fullRound+fullRound+"1 leaving, 2 leaving, 1 left, 2 left")
	flowFinds(t, "1 arrived, 1 dies, 2 arrived, 2 passed")
	flowFinds(t, fullRound+"1 dies, 1 arrived, 1 passed")
	flowFinds(t, fullRound+"1 arrived, 3 arrived, 1 passed, 3 passed")
	for _, gone := range []string{"2 dies", "2 expires", "2 returns", "2 retracted"} {
		flowFinds(t, fullRound+gone+", 1 leaving, 1 left")
	}
}

func TestBarrierOpens(t *testing.T) {
	flowFinds(t, "1 arrived, 2 arrived", "barrier-opens: nobody passes")
	flowFinds(t, "1 arrived, 1 dies, 2 arrived, 1 arrived", "barrier-opens: nobody passes")
	flowFinds(t, "1 arrived, 2 arrived, 2 passed, 2 returns", "barrier-opens: a party is left behind")
	flowFinds(t, fullRound+"1 leaving, 2 leaving, 2 left", "barrier-opens: a party cannot leave")
	flowFinds(t, "1 arrived, 2 opens", "barrier-opens: a party is left behind")

	flowFinds(t, "1 arrived")
	flowFinds(t, "2 opens, 1 arrived, 1 passed")
	flowFinds(t, fullRound+"1 leaving")
	flowFinds(t, fullRound+"1 dies, 1 arrived")
	flowFinds(t, "3 arrived, "+fullRound+"1 returns")
	flowFinds(t, "1 arrived, 2 arrived, 1 passed, 1 arrived, 2 passed, 2 returns")
	for _, gone := range []string{"2 dies", "2 returns", "2 retracted", "2 leaving"} {
		flowFinds(t, "2 arrived, "+gone+", 1 arrived")
	}
	begin().flow("1 arrived").heal().at(time.Minute).flow("2 arrived").awaitFlows().finds(t)
}

func TestItemProcessed(t *testing.T) {
	const never = "item-processed: never processed"
	flowFinds(t, "1 enqueued x, 1 enqueued y, 2 processed y", never)
	flowFinds(t, "2 watches, 1 puts x", never+"; its node remains")
	flowFinds(t, "1 puts x1, 1 puts x10, 2 deletes x1, 2 returns", never+"; its node is gone")
	flowFinds(t, "1 puts x, 2 deletes x, 2 dies", never+"; its node is gone")
	flowFinds(t, "1 at-most-once, 1 puts x, 2 deletes x", never+"; its node is gone")

	flowFinds(t, "1 at-most-once, 1 puts x, 2 deletes x, 2 dies")
	flowFinds(t, "1 at-most-once, 1 watches, 1 puts x, 1 notes x, 2 deletes x, 2 dies")
	flowFinds(t, "1 puts x")
	flowFinds(t, "1 enqueuing x, 1 puts y, 2 processed y")
	for _, gone := range []string{"2 dies", "2 returns", "2 retracted"} {
		flowFinds(t, "2 watches, 1 puts x, 1 puts y, 2 processed x, "+gone)
	}
	backlog := begin().flow("1 puts x, 1 puts y").heal()
	backlog.at(time.Minute).flow("2 processed x").awaitFlows().finds(t)
	begin().flow("1 puts x, 2 deletes x").heal().awaitFlows().flow("2 processed x").finds(t)
	begin().flow("2 watches, 1 enqueuing x").heal().awaitFlows().at(time.Hour).flow("1 enqueued x").excuses(t)
}

func TestItemEnqueued(t *testing.T) {
	flowFinds(t, "1 enqueuing x, 2 processed y", "item-enqueued: no program put it")
	flowFinds(t, "1 enqueuing x, 1 dies, 2 processed x")
	flowFinds(t, "2 processed x, 1 enqueued x")
}

func TestItemOnce(t *testing.T) {
	const twice = ", 1 processed x, 2 processed x"
	flowFinds(t, "1 at-most-once, 1 puts x"+twice, "item-once: processed twice")
	flowFinds(t, "1 at-most-once, 1 enqueuing x, 1 puts x"+twice, "item-once: processed twice")
	flowFinds(t, "1 puts x"+twice)
	flowFinds(t, "1 at-most-once, 1 puts x, 1 puts x"+twice)
	flowFinds(t, "1 at-most-once, 1 enqueuing x, 1 dies, 1 puts x"+twice)
}
