package reports

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

func textAndMarkdown(t *testing.T, f Finding) (text, markdown string) {
	t.Helper()
	var a, b strings.Builder
	require.NoError(t, Text(&a, f))
	require.NoError(t, Markdown(&b, f))
	return a.String(), b.String()
}

func TestTheTimelineShowsTheLineWithTheCauseAndItsTrace(t *testing.T) {
	s, usual := &script{}, &script{}
	usual.serverLogs(1, "", "served request 1")
	s.at(100)
	s.serverLogs(1, "", "dropping /"+strings.Repeat("long/", 200)+"index: the sizes differ")
	s.serverLogs(2, "", "java.io.IOException: ``` \a closed")
	s.serverLogs(2, "", "\tat a.B.c(B.java:1)")
	for range 100 {
		s.serverLogs(1, "", "served request 2")
	}
	f := ofCluster(s, s.op(history.Op{Kind: history.Probe, Status: history.Fail}))
	text, _ := textAndMarkdown(t, f)
	require.NotContains(t, text, "the sizes differ", "nothing in the line itself marks it")

	f.OnlyWithFaults = OnlyWithFaults(&s.log, &usual.log)
	text, markdown := textAndMarkdown(t, f)
	require.Contains(t, text, "index: the sizes differ <- only with faults\n")
	require.Regexp(t, `closed +<- only with faults\n +at a\.B\.c\(B\.java:1\)\n`, text)
	require.Equal(t, 1, strings.Count(text, "B.java"), "a server's last line is shown as part of its trace")
	require.Equal(t, 1, strings.Count(text, "served request"))
	require.NotContains(t, text, "\a")
	require.Contains(t, markdown, "\n  ```text\n      at a.B.c(B.java:1)\n  ```\n")
}

func TestAPanicHasAShortTitleATimelineAndAStack(t *testing.T) {
	s := &script{}
	s.at(100)
	s.op(history.Op{Client: clientA, Kind: history.Operation, Name: "get", Status: history.OK})
	s.op(history.Op{Client: clientB, Kind: history.Operation, Name: "put", Status: history.OK})
	s.log.End = &history.End{At: s.now, Abort: &history.Abort{Kind: history.GuestPanicked, Client: clientB}}
	f := ofCluster(s)
	f.Program, f.Finding.Stack = "TestShop", []history.Site{
		{Function: "sync.(*WaitGroup).Add", File: "sync/waitgroup.go", Line: 1, Origin: history.InStandard},
		{Function: "sync.(*WaitGroup).Done", File: "sync/waitgroup.go", Line: 2, Origin: history.InStandard},
		{Function: "example.org/shop.Close", File: "shop/shop.go", Line: 3},
		{Function: "guest.start", File: "guest/process.go", Line: 4, Origin: history.InSimulator},
	}
	require.Equal(t, "TestShop: panic in shop.Close (shop/shop.go:3)", f.Headline())
	steps := Story(f)
	require.Equal(t, []string{"client B calls put", "client B panics"}, sentencesOf(steps))
	require.Equal(t, "at shop.Close (shop/shop.go:3)\nraised in sync.(*WaitGroup).Done (sync/waitgroup.go:2)", steps[1].Block)

	f.Outcome.History = nil
	text, markdown := textAndMarkdown(t, f)
	require.Contains(t, text, "at shop.Close (shop/shop.go:3)\n")
	require.Contains(t, markdown, "```text\nat shop.Close (shop/shop.go:3)\n")
}

func TestTheTimelineSaysWhoChangedAKeyOfACustomService(t *testing.T) {
	s := &script{}
	s.at(100)
	acts := func(client int, key wire.Path, e history.ServiceEvent) {
		s.fact(history.Fact{Kind: history.ServiceActed, Client: client, Path: key, Service: &e})
	}
	deleted := func(cause *history.ServiceEvent) uint64 {
		return s.fact(history.Fact{Kind: history.NodeChanged, Client: clientA, Path: "/a", Service: cause, Guest: &history.Guest{Event: wire.NodeDeleted}})
	}
	acts(clientA, "/a", history.ServiceEvent{Kind: history.RequestServed, Name: "Put", Revision: 7})
	acts(clientC, "/c", history.ServiceEvent{Kind: history.RequestServed, Name: "Put", Revision: 8})
	acts(0, "", history.ServiceEvent{Kind: history.Compacted, Revision: 8})
	acts(clientA, "/a", history.ServiceEvent{Kind: history.WatchCanceled, Detail: "compacted"})
	acts(clientA, "", history.ServiceEvent{Kind: history.LeaseExpired, Lease: 0x2a})
	f := ofCluster(s, deleted(&history.ServiceEvent{Kind: history.LeaseExpired}), deleted(&history.ServiceEvent{Kind: history.RequestServed, By: clientB}), deleted(nil))
	require.Equal(t, []string{
		"client A sends Put /a (revision 7)",
		"the service compacts its history up to revision 8",
		"the service cancels client A's watch on /a: compacted",
		"the service expires client A's lease 2a",
		"the service deletes /a, because client A's lease expired",
		"client B deletes /a (owned by client A)",
		"the service deletes /a (owned by client A)",
	}, sentencesOf(Story(f)))
}

func TestARetryLoopOfAServiceShowsAsItsFirstRoundWithACount(t *testing.T) {
	s := &script{}
	for round := range 50 {
		s.at(100 * (round + 1))
		for _, e := range []history.ServiceEvent{{Kind: history.RequestServed, Name: "Watch"}, {Kind: history.WatchCanceled, Detail: "compacted"}} {
			s.fact(history.Fact{Kind: history.ServiceActed, Client: clientA, Path: "/a", Service: &e})
		}
		s.serverLogs(2, "", fmt.Sprint("error: watch ", round, " was canceled"))
	}
	s.serverLogs(1, "", "warn: open /proc/self/fd: no such file or directory")
	s.serverLogs(1, "", "ready")
	steps := Story(ofCluster(s, s.fact(history.Fact{Kind: history.NodeChanged, Client: clientA, Path: "/a", Guest: &history.Guest{Event: wire.NodeDeleted}})))
	require.Equal(t, []string{"client A sends Watch /a", "the service cancels client A's watch on /a: compacted"}, sentencesOf(steps[:2]))
	require.Equal(t, []string{"49 more like it", "49 more like it"}, []string{steps[0].Remark, steps[1].Remark})
	all := strings.Join(sentencesOf(steps), "\n")
	require.Equal(t, 1, strings.Count(all, "was canceled"), all)
	require.NotContains(t, all, "/proc")
}

func TestAPowerLossListsWhatItDroppedAndWhereThatWasWritten(t *testing.T) {
	s := &script{}
	save := &history.Site{Function: "shop.save", File: "shop/disk.go", Line: 12}
	write := func(file string) history.DiskEvent {
		return history.DiskEvent{At: s.now, Client: -1, Op: history.DiskWrite, Path: file, Offset: 8, Length: 4, Site: save}
	}
	s.at(100)
	lost := []history.DiskLoss{{DiskEvent: write("conf/index"), Requests: 3, Torn: true, Zeros: true}}
	s.log.Disk = append(s.log.Disk, write("conf/index"))
	s.at(200)
	for range 50 {
		lost, s.log.Disk = append(lost, history.DiskLoss{DiskEvent: write("wal"), Requests: 1}), append(s.log.Disk, write("wal"))
	}
	s.at(300)
	s.fact(history.Fact{Kind: history.Stopped, Server: 1, Cause: history.PowerLost})
	s.fact(history.Fact{Kind: history.UnsyncedLost, Server: 1, Disk: &history.Disk{Lost: lost, More: 2}})
	s.fact(history.Fact{Kind: history.Damaged, Server: 2, Disk: &history.Disk{Damage: &history.DiskDamage{Kind: history.Zeroed, Path: "wal", Length: 512}}})
	s.at(400)
	s.log.Disk = append(s.log.Disk, history.DiskEvent{At: s.now, Client: -2, Op: history.DiskSync, Path: "wal", Error: "input/output error"})
	s.at(500)
	s.serverLogs(1, "", "index is corrupt")
	f := ofCluster(s, s.op(history.Op{Kind: history.Probe, Status: history.Fail}))

	steps := Story(f)
	require.Equal(t, []string{
		"server 1 stops: lost power", "server 1 loses unsynced changes on its disk", "server 2 has bytes 0 to 511 of wal zeroed",
		"server 2 fails to sync wal (input/output error)", "server 1 logs: index is corrupt", "probe fails to use the service",
	}, sentencesOf(steps))
	listed := strings.Split(steps[1].Block, "\n")
	require.Equal(t, "torn, leaving zeros: write conf/index, bytes 8 to 11 (3 requests since 0.100000s, in shop.save (shop/disk.go:12))", listed[0], "the server complains about it")
	require.Equal(t, "(and 49 more)", listed[timelineLosses])
	require.Equal(t, zerosNote, listed[timelineLosses+1])
	require.Len(t, f.Losses().Rows, 52)
	require.Len(t, f.DiskRequests().Rows, requestsBeforeStop+1)
}

func TestACrashOfARealProcessShowsItsTracebackOnce(t *testing.T) {
	s := &script{}
	var last uint64
	for _, line := range []string{"Traceback (most recent call last):", `  File "w.py", line 3, in work`, "KeyError: 'a'"} {
		last = s.op(history.Op{Client: clientA, Kind: history.Note, Name: line, Status: history.OK})
	}
	failure := &history.ProcessFailure{Kind: history.Crashed, Exit: "exit code 1", Exception: "KeyError", Place: "work"}
	steps := Story(ofCluster(s, last, s.fact(history.Fact{Kind: history.ProcessFailed, Client: clientA, Guest: &history.Guest{Failure: failure}})))
	require.Equal(t, []string{"client A logs: Traceback (most recent call last):", "client A crashes with exit code 1, after KeyError in work"}, sentencesOf(steps))
	require.Equal(t, "  File \"w.py\", line 3, in work\nKeyError: 'a'", steps[0].Block)
	require.True(t, steps[0].Contradiction)
}
