package edn

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

const register = `
{:type :invoke, :f :read, :value nil, :process 0, :time 1000, :index 0} ; a comment
{:type :ok, :f :read, :value nil, :process 0, :time 2000, :index 1}
{:type :invoke, :f :write, :value 3, :process 1, :time 3000, :index 2}
{:type :info, :f :start-partition, :value "n1 | n2 n3", :process :nemesis, :time 3500, :index 3}
{:type :info, :f :write, :value 3, :process 1, :time 4000, :index 4, :error :timeout}
#jepsen.history.Op{:type :invoke, :f :cas, :value [3 4], :process 0, :time 5000, :index 5}
{:type :fail, :f :cas, :value [3 4], :process 0, :time 6000, :index 6}
{:type :invoke, :f :read, :value nil, :process 6, :time 7000, :index 7}
`

func read(t *testing.T, text string) *history.Log {
	t.Helper()
	l, err := Read(strings.NewReader(text))
	require.NoError(t, err)
	return l
}

func written(t *testing.T, l *history.Log) string {
	t.Helper()
	var b strings.Builder
	_, err := Write(&b, l)
	require.NoError(t, err)
	return b.String()
}

func TestARegisterOfJepsen(t *testing.T) {
	l := read(t, register)
	require.Equal(t, []history.Op{
		{Client: 1, Kind: RegisterRead, Name: "register", Status: history.OK, Text: "nil", Call: 1, Return: 2, CallAt: 1000, ReturnAt: 2000},
		{Client: 2, Kind: RegisterWrite, Name: "register", Status: history.Unknown, Text: "3", Call: 3, Return: 5, CallAt: 3000, ReturnAt: 4000, Error: ":timeout"},
		{Kind: history.Note, Name: ":start-partition", Status: history.OK, Text: `"n1 | n2 n3"`, Call: 4, Return: 4, CallAt: 3500, ReturnAt: 3500},
		{Client: 1, Kind: CompareAndSet, Name: "register", Status: history.Fail, Text: "3 -> 4", Call: 6, Return: 7, CallAt: 5000, ReturnAt: 6000},
		{Client: 7, Kind: RegisterRead, Name: "register", Call: 8, CallAt: 7000},
	}, l.Ops)
	require.Equal(t, `{:index 0, :time 1000, :type :invoke, :process 0, :f :read, :value nil}
{:index 1, :time 2000, :type :ok, :process 0, :f :read, :value nil}
{:index 2, :time 3000, :type :invoke, :process 1, :f :write, :value 3}
{:index 3, :time 3500, :type :info, :process :nemesis, :f :start-partition, :value "n1 | n2 n3"}
{:index 4, :time 4000, :type :info, :process 1, :f :write, :value 3, :error ":timeout"}
{:index 5, :time 5000, :type :invoke, :process 0, :f :cas, :value [3 4]}
{:index 6, :time 6000, :type :fail, :process 0, :f :cas, :value [3 4]}
{:index 7, :time 7000, :type :invoke, :process 6, :f :read, :value nil}
`, written(t, l))
}

// Tests of many registers say with each value of which one it is.
func TestValuesWithKeys(t *testing.T) {
	l := read(t, `[{:type :invoke :process 0 :f :read :value [5 nil]} {:type :ok :process 0 :f :read :value [5 [1 2]]}
		{:type :invoke :process 0 :f :write :value ["a b" 7]} {:type :invoke :process 1 :f :txn :value [:x [[:r 1 nil]]]}]`)
	var told []string
	for _, op := range l.Ops {
		told = append(told, string(op.Kind)+" "+op.Name+" "+op.Text)
	}
	require.Equal(t, []string{"register.read 5 [1 2]", "register.write a b 7", "edn.txn :x [[:r 1 nil]]"}, told)
	require.Equal(t, l, read(t, written(t, l)))
}

func TestLocksHaveTokens(t *testing.T) {
	l := read(t, `{:type :invoke :process 0 :f :acquire} {:type :ok :process 0 :f :acquire :value 33}
		{:type :invoke :process 0 :f :unlock} {:type :ok :process 0 :f :unlock}`)
	require.Equal(t, int64(33), l.Ops[0].Token)
	require.Equal(t, history.Release, l.Ops[1].Kind)
	require.Equal(t, "lock", l.Ops[1].Name)
	require.Equal(t, l, read(t, written(t, l)))
}

// Some locks refuse who has them already. Here an acquisition, failed or not, would be the end of the one
// before it.
func TestARefusedAcquisitionEndsNothing(t *testing.T) {
	l := read(t, `{:type :invoke :process 0 :f :acquire} {:type :ok :process 0 :f :acquire}
		{:type :invoke :process 0 :f :acquire} {:type :fail :process 0 :f :acquire :error :already-held}`)
	require.Equal(t, history.Acquire, l.Ops[0].Kind)
	require.Equal(t, history.Kind("edn.acquire"), l.Ops[1].Kind)
	require.Equal(t, l, read(t, written(t, l)))
}

// What this project records has more than a file of Jepsen's can hold, and clients that go on after an
// outcome that nobody knows.
func TestAHistoryOfOurs(t *testing.T) {
	l := &history.Log{}
	call := func(client int, kind history.Kind, name string, s history.Status, value int64) {
		h := l.Call(1, history.Op{Client: client, Kind: kind, Name: name, Value: value})
		l.Return(h, 2, s, nil)
	}
	call(1, history.Acquire, "/lock", history.OK, 0)
	call(1, history.Wire, "create", history.OK, 0)
	l.Fact(history.Fact{Kind: history.FaultOn, Note: "at 0s kill server 1"})
	l.Fact(history.Fact{Kind: history.Stopped, Server: 1})
	call(1, history.EffectWrite, "plain", history.Unknown, 7)
	call(1, history.EffectRead, "plain", history.OK, 7)
	var b strings.Builder
	left, err := Write(&b, l)
	require.NoError(t, err)
	require.Equal(t, 1, left)
	require.Equal(t, `{:index 0, :time 1, :type :invoke, :process 0, :f :acquire, :value ["/lock" nil]}
{:index 1, :time 2, :type :ok, :process 0, :f :acquire, :value ["/lock" nil]}
{:index 2, :time 0, :type :info, :process :nemesis, :f :fault.on, :value "at 0s kill server 1"}
{:index 3, :time 1, :type :invoke, :process 0, :f :write, :value ["plain" 7]}
{:index 4, :time 2, :type :info, :process 0, :f :write, :value ["plain" 7]}
{:index 5, :time 1, :type :invoke, :process 1, :f :read, :value ["plain" nil]}
{:index 6, :time 2, :type :ok, :process 1, :f :read, :value ["plain" 7]}
`, b.String())
}

func TestWhatIsWrongIsSaidWithItsLine(t *testing.T) {
	ok := "{:type :invoke, :f :read, :process 0}\n"
	for text, want := range map[string]string{
		ok + "{:type :invok, :f :read, :process 0}": "line 2: expected :type :invoke, :ok, :fail or :info, found :invok",
		ok + "{:type :ok, :f read, :process 0}":     "line 2: expected :f and what the operation does, such as :f :read, found read",
		ok + "{:type :ok, :f :read}":                "line 2: expected :process and a number from 0, or :nemesis, found nil",
		ok + "{:type :ok, :f :read, :process -1}":   "line 2: expected :process and a number from 0, or :nemesis, found -1",
		ok + "\n{:type :ok, :f :write, :process 0}": "line 3: :ok of :write by process 0 has no :invoke before it",
		"{:type :ok, :f :read, :process 7}":         "line 1: :ok of :read by process 7 has no :invoke before it",
		ok + ok:                                     "line 2: process 0 invokes :read, but its :read of line 1 has not completed",
		"{:type :invoke, :f :cas, :process 0}":      "line 1: expected :value [OLD NEW] of :cas, found nil",
		ok + "[3]":                                  "line 2: expected an operation such as {:type :invoke, :f :read, :value nil, :process 0}, found 3",
		ok + "{:type":                               "line 2: expected } for what is opened here, but the text ends",
		ok + "{:type}":                              "line 2: a map needs a value for each key, and :type has none",
		"\n]":                                       `line 2: expected a value, found "]"`,
		"{:a \"x":                                   `line 1: expected " for what is opened here, but the text ends`,
		`{:a "\q"}`:                                 `line 1: unknown escape "\\q" in a string`,
		"#_":                                        "line 1: expected a value, but the text ends",
		"#inst":                                     "line 1: expected a value, but the text ends",
		strings.Repeat("[", 1000):                   "line 1: values are nested more than 200 deep",
		strings.Repeat("#_", 1000):                  "line 1: values are nested more than 200 deep",
	} {
		_, err := Read(strings.NewReader(text))
		require.EqualError(t, err, "edn: "+want)
	}
}

// Whatever a file holds, it is read or refused; and what is read from what is written is written so again.
func FuzzRead(f *testing.F) {
	f.Add(register)
	f.Add(`[{:type :invoke :process 0 :f :read :value [5 nil]} {:type :ok :process 0 :f :read :value [5 #{1 \a "\n\u00e9" ##Inf 3N}]}]`)
	f.Add(`{:type :invoke :process 0 :f :acquire} #_ 7 {:type :info :process 0 :f :acquire :error "x"}{:type :invoke :process 0 :f :lock}`)
	f.Fuzz(func(t *testing.T, text string) {
		l, err := Read(strings.NewReader(text))
		if err != nil {
			return
		}
		require.NoError(t, l.Validate())
		once := written(t, l)
		require.Equal(t, once, written(t, read(t, once)))
	})
}
