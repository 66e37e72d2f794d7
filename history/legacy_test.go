package history_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

func TestNotesOfEarlierReleasesBecomeFields(t *testing.T) {
	t.Parallel()
	for _, want := range []history.Fact{
		{Kind: history.Role, Note: "looking: heard nothing: for long", Role: history.Looking},
		{Kind: history.Stopped, Note: "lost power", Cause: history.PowerLost},
		{Kind: history.Damaged, Note: "rot", Cause: history.BitRot},
		{Kind: history.Damaged, Cause: history.Wiped},
		{Kind: history.Restored, Note: "from its disk", Cause: history.Recovered},
		{Kind: history.Unexpected, Note: "I-12: ACKEPOCH comes once", Cause: "I-12"},
		{Kind: history.Applied, Note: "closeSession", Op: wire.OpCloseSession},
		{Kind: history.Merged, Note: "deleteContainer /a b", Op: wire.OpDeleteContainer, Path: "/a b"},
		{Kind: history.NodeCreated, Note: "/a: b", Path: "/a: b"},
		{Kind: history.Promising, Note: "having heard 1 3", Hosts: &history.Hosts{Servers: []int{1, 3}}},
		{Kind: history.Configured, Note: "1 2, observing 4", Hosts: &history.Hosts{Servers: []int{1, 2}, Observers: []int{4}}},
		{Kind: history.Refused, Note: "wipe server 2: too many", Fault: &history.Fault{Kind: "wipe", Who: history.Target{Kind: "server", Index: 2}}},
		{Kind: history.Halted, Note: "looking"},
	} {
		want.Seq = 1
		read, err := history.ReadLines(strings.NewReader(`{"fact":{"seq":1,"kind":"` + string(want.Kind) + `","note":"` + want.Note + `"}}`))
		require.NoError(t, err)
		require.Equal(t, []history.Fact{want}, read.Facts)

		var recorded history.Log
		recorded.Fact(history.Fact{Kind: want.Kind, Note: want.Note})
		require.Equal(t, []history.Fact{want}, recorded.Facts)
	}
}

func TestTypedFieldsWinOverText(t *testing.T) {
	t.Parallel()
	var l history.Log
	l.Fact(history.Fact{Kind: history.Role, Role: history.Leading, Note: "looking good"})
	require.Equal(t, history.Leading, l.Facts[0].Role)

	op := history.Op{Kind: history.Call, Text: "a b c"}
	require.Equal(t, []string{"a", "b", "c"}, op.Names())
	op.Detail = &history.Detail{Names: []string{"a b", "c"}, ACL: "31 world:anyone, 1 digest:u:p"}
	require.Equal(t, []string{"a b", "c"}, op.Names())
	require.Equal(t, []history.Grant{{Perms: 31, Scheme: "world", ID: "anyone"}, {Perms: 1, Scheme: "digest", ID: "u:p"}}, op.Detail.Grants())
}

func TestOperationsKeepTheirJSON(t *testing.T) {
	t.Parallel()
	args, err := history.ToJSON(map[string]uint64{"to": 1<<63 + 1})
	require.NoError(t, err)
	var l history.Log
	h := l.Call(1, history.Op{Client: 1, Kind: history.Operation, Name: "transfer", Args: args})
	l.Return(h, 2, history.OK, func(op *history.Op) { op.Result = "null" })

	var file bytes.Buffer
	require.NoError(t, l.WriteLines(&file))
	require.Contains(t, file.String(), `"args":{"to":9223372036854775809}`)
	read, err := history.ReadLines(&file)
	require.NoError(t, err)
	require.Equal(t, l.Ops, read.Ops)

	var decoded struct{ To uint64 }
	require.NoError(t, read.Ops[0].Args.Decode(&decoded))
	require.Equal(t, uint64(1<<63+1), decoded.To)
}

func TestClientNames(t *testing.T) {
	t.Parallel()
	for id, want := range map[int]string{0: "probe", 1: "client A", 26: "client Z", 27: "client 27"} {
		require.Equal(t, want, history.ClientName(id))
	}
}
