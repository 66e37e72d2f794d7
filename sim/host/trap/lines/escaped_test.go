package lines_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

func requestsWith(text string) []record.Request {
	task := func(s record.Step) record.Request { return &record.Task{Step: s} }
	name := "n" + text // these cannot be empty
	first, second := &record.Lease{TTL: time.Second}, &record.Lease{TTL: time.Minute}
	failing, leaving := &record.Attempt{Name: name, ShowsEnd: true}, &record.Attempt{Name: name, ShowsEnd: true}
	call := &record.Call{Op: history.Op{Kind: history.Operation, Name: text, Text: text, Args: `{"a": 1}`, Process: record.AnyProcess, Token: 3}}
	return []record.Request{
		record.View{Path: text, Data: text}, record.ViewMissing{Path: text}, record.ViewChildren{Path: text, Children: []string{text, "[a,b]"}},
		record.Output{Line: text}, record.Registered{Path: text}, record.Leading{Path: text, Token: -1}, record.NotLeading{Path: text}, record.Retract{Path: text},
		record.Permits{Lock: text, N: 2}, record.Eventually{Name: name, Holds: true}, record.Happened{Name: name, ID: text},
		record.Within{Name: name, ID: text, Limit: time.Microsecond}, record.Within{Name: name, ID: text, Limit: time.Hour, DuringFaults: true},
		record.Flow{Kind: factkind.DeclaredArrived, Name: text, Parties: 2}, record.Flow{Kind: factkind.DeclaredLeft, Name: text},
		record.Flow{Kind: factkind.DeclaredEnqueued, Name: text, Item: text}, record.Flow{Kind: factkind.DeclaredAtMostOnce, Name: text},
		task(record.Acquiring{Lock: text}), task(record.Acquired{Lock: text, Token: 1, Session: -2}), task(record.Acquired{Lock: text, Shared: true}),
		task(record.AcquireFailed{Reason: text, Definite: true}), task(record.ReleaseFailed{Reason: text}), task(record.Phantom{Reason: text}),
		task(record.Releasing{Lock: text}), task(record.Released{Lock: text}),
		task(record.Access{Name: text}), task(record.Access{Name: text, Write: true, Value: -5, Fenced: true}),
		first, second, record.LeaseGranted{Lease: first},
		failing, leaving, record.AttemptEnded{Attempt: failing, Failed: true, Error: text}, record.AttemptLeft{Attempt: leaving},
		call, record.Return{Call: call, Status: history.Unknown, Text: text, Result: "[]", Error: text},
	}
}

func TestAnEscapedDeclarationIsTheRequestThatWasWritten(t *testing.T) {
	for _, text := range []string{"plain", "", "7", " two words ", "a\nb\r", `"quoted"`, "%41\xff\x1b[0m", "definite"} {
		var w lines.Writer
		r := lines.NewReader(nil, false)
		for _, q := range requestsWith(text) {
			written, ok := w.Line(q)
			require.True(t, ok, "%#v", q)
			require.NotContains(t, written, "\n")
			require.Equal(t, lines.Line{Requests: []record.Request{q}}, r.Read(written, false), written)
		}
	}
}

func TestMistakesInEscapedDeclarationsAreFailures(t *testing.T) {
	for _, text := range []string{"escaped view /a %zz", "escaped view", "escaped operation-ended 1 ok % % %", "attempt-left a 1", "escaped escaped"} {
		require.NotNil(t, lines.NewReader(nil, false).Read(lines.Prefix+text, false).Failure, text)
	}
	_, ok := new(lines.Writer).Line(record.Follows{})
	require.False(t, ok)
}

func TestALoggersMessageIsNeverEscaped(t *testing.T) {
	r := lines.NewReader(nil, false)
	require.NotNil(t, r.Read("INFO zoobreak: fail plainly", false).Failure)
	require.Nil(t, r.Read("INFO zoobreak: escaped fail from a cage", false).Failure)
}
