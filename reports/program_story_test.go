package reports

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// programScript writes the history of one Go client, with its call sites. Each request takes a millisecond.
type programScript struct {
	script
	notes    recorded.Annotations
	zxid     wire.Zxid
	expiries wire.SessionID
}

func connectedProgram() *programScript {
	s := &programScript{}
	s.op(history.Op{Client: clientA, Kind: history.Wire, Name: history.Handshake, Status: history.OK, Session: sessionA})
	return s
}

func appLine(function string, number int) recorded.Line {
	return recorded.Line{File: "app.go", Number: number, Function: function}
}

// stack returns that of a line in a function. The ten lines from 10n run in a goroutine that line n of Run has started.
func (s *programScript) stack(function string, line int, helpers ...recorded.Line) recorded.StackID {
	s.notes.Stacks = append(s.notes.Stacks, append(helpers, appLine(function, line), appLine("Run", line/10)))
	return recorded.StackID(len(s.notes.Stacks))
}

func (s *programScript) sleep(at recorded.StackID, in string, until clock.Instant) {
	s.notes.Sleeps = append(s.notes.Sleeps, recorded.Sleep{Client: clientA, Stack: at, In: in, From: s.now, Until: until})
}

// send returns the function that commits the request, ends it with a status, and returns the position of its change.
func (s *programScript) send(from recorded.StackID, p recorded.Part) func(history.Status) uint64 {
	xid, path := int32(len(s.log.Ops)+1), wire.Path(p.Path)
	h := s.log.Call(s.now, history.Op{Client: clientA, Kind: history.Wire, Name: p.Name, Path: path, Session: sessionA + s.expiries, Xid: xid})
	s.notes.Requests = append(s.notes.Requests, recorded.RequestDetail{Call: s.log.Ops[h].Call, Parts: []recorded.Part{p}})
	s.notes.Sites = append(s.notes.Sites, recorded.Site{Position: s.log.Ops[h].Call, Stack: from})
	return func(status history.Status) (change uint64) {
		s.now = s.now.Add(time.Millisecond)
		if !strings.HasPrefix(p.Name, "get") && status != history.Fail {
			change = s.commit(xid, p)
		}
		s.log.Return(h, s.now, status, func(op *history.Op) { op.Zxid = s.zxid })
		return change
	}
}

func (s *programScript) report(f history.Fact) uint64 {
	f.Server, f.Zxid, f.Session = 1, s.zxid, sessionA+s.expiries
	return s.fact(f)
}

func (s *programScript) commit(xid int32, p recorded.Part) uint64 {
	s.zxid++
	s.report(history.Fact{Kind: history.Applied, Xid: xid})
	g := &history.Guest{Event: wire.NodeDataChanged, Data: p.Data}
	if p.Name == "create" {
		g.Event = wire.NodeCreated
	}
	if p.Name == "delete" {
		g.Event = wire.NodeDeleted
		s.report(history.Fact{Kind: history.NodeDeleted, Path: wire.Path(p.Path)})
	}
	if p.Ephemeral {
		s.report(history.Fact{Kind: history.NodeCreated, Path: wire.Path(p.Path)})
	}
	return s.report(history.Fact{Kind: history.NodeChanged, Path: wire.Path(p.Path), Guest: g})
}

func (s *programScript) do(from recorded.StackID, request, path string) uint64 {
	return s.send(from, recorded.Part{Name: request, Path: path})(history.OK)
}

func (s *programScript) expire(ephemeral ...wire.Path) {
	s.report(history.Fact{Kind: history.SessionExpired})
	s.zxid++
	s.report(history.Fact{Kind: history.Applied, Op: wire.OpCloseSession})
	s.report(history.Fact{Kind: history.SessionClosed})
	for _, path := range ephemeral {
		s.report(history.Fact{Kind: history.NodeDeleted, Path: path})
	}
	s.expiries++
}

// stall returns the evidence that /state stays wrong, while one goroutine polls and another waits in a helper.
func (s *programScript) stall() []uint64 {
	s.at(1000)
	var last uint64
	for range 5 {
		last = s.do(s.stack("update", 81), "setData", "/state")
	}
	s.sleep(s.stack("update", 82, appLine("await", 200)), "select", clock.Never)
	read, pause := s.stack("poll", 91), s.stack("poll", 92)
	for second := 2; second < 10; second++ {
		s.at(1000 * second)
		s.do(read, "getData", "/state")
		s.sleep(pause, "time.Sleep", s.now.Add(999*time.Millisecond))
	}
	s.at(9900)
	return []uint64{last, s.fact(history.Fact{Kind: factkind.PropertiesAwaited, Guest: &history.Guest{}})}
}

// brief returns the screen and the line of a property that fails.
func (s *programScript) broken(evidence []uint64, reads ...recorded.NodeRead) Finding {
	s.log.Annotations = &s.notes
	found := outcome.Finding{Class: outcome.Bug, Evidence: evidence, Property: &recorded.Violation{Reads: reads}}
	return Finding{Outcome: &outcome.Outcome{Verdict: outcome.Fail, History: &s.log}, Record: Record{Finding: found}}
}

func (s *programScript) brief(t *testing.T, evidence []uint64, reads ...recorded.NodeRead) (string, int) {
	f := s.broken(evidence, reads...)
	var text strings.Builder
	require.NoError(t, Brief(&text, f))
	_, line := f.Line()
	return text.String(), line
}

func TestARequestUnderWayAtTheViolationHasNoResult(t *testing.T) {
	s := connectedProgram()
	write := s.send(s.stack("repair", 11), recorded.Part{Name: "setData", Path: "/state"})
	read := s.send(s.stack("repair", 12), recorded.Part{Name: "getData", Path: "/state"})
	broken := s.do(s.stack("add", 21), "create", "/state")
	write(history.OK)
	read(history.OK)
	text, _ := s.brief(t, []uint64{broken})
	require.Contains(t, text, "sends setData /state: it takes effect only after the violation")
	require.Contains(t, text, "sends getData /state: the reply comes only after the violation")
}

func TestABreakingWriteShowsTheReadOfItsOwnGoroutine(t *testing.T) {
	s := connectedProgram()
	s.sleep(s.stack("idle", 31), "select", clock.Never)
	s.do(s.stack("grow", 11), "getData", "/state")
	s.sleep(s.stack("grow", 12), "time.Sleep", clock.Instant(time.Second))
	for _, request := range slices.Repeat([]string{"setData", "getData"}, 40) {
		s.do(s.stack("move", 21), request, "/state")
	}
	s.at(1000)
	text, line := s.brief(t, []uint64{s.do(s.stack("grow", 13), "setData", "/state")})
	require.Contains(t, text, "app.go:11 grow")
	require.NotContains(t, text, "sleeps")
	require.Equal(t, 13, line)
}

func TestAWrongListShowsWhoCreatedItsChildren(t *testing.T) {
	s := connectedProgram()
	s.do(s.stack("book", 11), "create", "/seats/a")
	for range 100 {
		s.do(s.stack("book", 12), "getData", "/other")
	}
	list := recorded.NodeRead{Path: "/seats", Listed: true, Changed: true, After: recorded.NodeState{Children: []string{"a", "b"}}}
	text, _ := s.brief(t, []uint64{s.do(s.stack("book", 11), "create", "/seats/b")}, list)
	require.Contains(t, text, "create /seats/a: ok")
}

func TestAStallIsAtTheCallerOfAWaitAndNotInAPollingLoop(t *testing.T) {
	s := connectedProgram()
	evidence := s.stall()
	text, line := s.brief(t, evidence)
	require.NotContains(t, text, "time.Sleep")
	require.Equal(t, 82, s.broken(evidence).NearestCall()[0].Number, text)
	require.Zero(t, line, "correct code waits too")
}

func TestAStallShowsTheWriteThatTookEffectWithoutAReply(t *testing.T) {
	s := connectedProgram()
	s.send(s.stack("campaign", 11), recorded.Part{Name: "create", Path: "/leader", Ephemeral: true})(history.Unknown)
	s.sleep(s.stack("campaign", 12), "select", clock.Never)
	for range 3 {
		s.send(s.stack("poll", 91), recorded.Part{Name: "getData", Path: "/state"})(history.Unknown)
	}
	text, line := s.brief(t, s.stall())
	require.Contains(t, text, "create /leader (ephemeral): it takes effect, but the reply is lost")
	require.Equal(t, 12, line, text)
}

func TestAStallShowsTheNodeThatAnExpiryDeleted(t *testing.T) {
	s := connectedProgram()
	s.send(s.stack("register", 11), recorded.Part{Name: "create", Path: "/members/a", Ephemeral: true})(history.OK)
	s.sleep(s.stack("register", 12), "chan receive", clock.Never)
	s.expire("/members/a")
	text, line := s.brief(t, s.stall())
	require.Regexp(t, `(?s)create /members/a \(ephemeral\): ok +app.go:11 register.*, which deletes /members/a\n`, text)
	require.Equal(t, 12, line, text)
}

func TestAStallShowsTheWriteAfterWhichASessionExpired(t *testing.T) {
	s := connectedProgram()
	s.do(s.stack("add", 11), "create", "/state")
	s.expire()
	text, line := s.brief(t, s.stall())
	require.Contains(t, text, "create /state: ok")
	require.Equal(t, 11, line, text)
}

func TestJSONDataHasNoEscapesAndNoHash(t *testing.T) {
	long := `{"a":"` + strings.Repeat("x", 60) + `"}`
	for data, want := range map[string]string{
		"plain":       `"plain"`,
		`{"a":1}`:     "`{\"a\":1}`",
		long:          "`" + long[:48] + "...` (68 bytes)",
		"\"`":         "\"\\\"`\"",
		"\"\x1b[0m\n": `"\"\x1b[0m\n"`,
	} {
		require.Equal(t, want, dataText(history.Abridge([]byte(data))))
	}
	require.Contains(t, dataText(history.Abridge([]byte{0xff})), "hash")
}
