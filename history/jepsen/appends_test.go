package jepsen

import (
	"fmt"
	"testing"

	"github.com/zoobreak/zoobreak/checkers/isolation"

	"github.com/stretchr/testify/require"
)

func described(h *ListAppend) (all []string) {
	for _, t := range h.Txns {
		all = append(all, fmt.Sprintf("%s %d-%d %s", [...]string{"?", "ok", "fail"}[t.Status], t.Start, t.End, (&isolation.History{Name: h.Name}).Describe(t)))
	}
	return all
}

func TestListAppendInEverySyntax(t *testing.T) {
	for _, text := range []string{
		`[#jepsen.history.Op{:type :invoke, :process 0, :f :txn, :value [[:append "k" 1] [:r 2 nil]]}
		  {:type :info, :process :nemesis, :f :kill, :value {"n1" :killed}}
		  {:type :ok, :process 0, :f :txn, :value ([:append "k" 1N] [:r 2 (7 8)])}]`,
		`{:type :invoke, :value [[:append "k" 1] [:r 2 nil]]} {:type :ok, :value [[:append "k" 1] [:r 2 [7 8]]]}`,
		`{"type":"invoke","value":[["append","k",1],["r",2,null]]}` + "\r\n" + `{"type":"ok","value":[["append","k",1.0],["r",2,[7,8]]]}`,
		"0\t:invoke\t:txn\t[[:append \"k\" 1] [:r 2 nil]]\n0\t:ok\t:txn\t[[:append \"k\" 1] [:r 2 [7 8]]]\n",
	} {
		require.True(t, MayAppend([]byte(text)))
		h, err := ReadListAppend([]byte(text))
		require.NoError(t, err)
		require.Equal(t, []string{`ok 1-2 append("k", 1), read(2) = [7 8]`}, described(h))
	}
	require.False(t, MayAppend([]byte(`{:type :invoke, :f :append, :value "x"}`)))
}

func TestListAppendOutcomes(t *testing.T) {
	h, err := ReadListAppend([]byte(`
		{:type :invoke, :process 0, :value [[:append :x 1]]} {:type :info, :process 0, :value nil, :error :timeout}
		{:type :invoke, :process 1, :value [[:append :x 2]]} {:type :fail, :process 1}
		{:type :invoke, :process 2, :value [[:append :x 3]]}
		{:type :invoke, :process 2, :value [[:r :x nil] [:r ":x" nil]]} {:type :ok, :process 2, :value [[:r :x nil] [:r ":x" []]]}`))
	require.NoError(t, err)
	require.Equal(t, []string{"? 1-2 append(:x, 1)", "fail 3-4 append(:x, 2)", "? 5-0 append(:x, 3)", `ok 6-7 read(:x) = [], read(":x") = []`}, described(h))

	h, err = ReadListAppend([]byte(`{:type :ok, :value [[:append 1 1]]} {:type :info, :value [[:append 1 2]]}`))
	require.NoError(t, err)
	require.True(t, h.Untimed)
	require.Equal(t, []string{"ok 0-0 append(1, 1)", "? 0-0 append(1, 2)"}, described(h))
}

func TestWhatIsNoListAppendIsRefused(t *testing.T) {
	for text, want := range map[string]string{
		`{:type :invoke, :value [[:w :x 1]]}`:                                                     "it is a rw-register history: line 1",
		`{:type :invoke, :f :read} {:type :invoke, :process 1, :f :transfer, :value {}}`:          "it is a bank history",
		`{:type :invoke, :f :read, :value [[:r 0 nil]]} {:type :ok, :f :read, :value [[:r 0 1]]}`: "it is a long-fork history",
		`{:type :invoke, :f :write, :value 3}`:                                                    "it is no list-append history: line 1 has :write 3",
		`{:type :invoke, :value [[:append 1 1]]} {:type :ok, :value [[:append 1 2]]}`:             "does not have the steps of its :invoke",
		`{:type :invoke, :value [[:r 1 nil]]} {:type :ok}`:                                        "does not have the steps of its :invoke",
	} {
		_, err := ReadListAppend([]byte(text))
		require.ErrorContains(t, err, want)
	}
}

func TestOperationsWithoutAValueAreSkipped(t *testing.T) {
	h, err := ReadListAppend([]byte(`{:type :invoke, :f :init} {:type :ok, :f :init} {:type :invoke, :value [[:append 1 1]]}`))
	require.NoError(t, err)
	require.Equal(t, []string{"? 3-0 append(1, 1)"}, described(h))
	require.Equal(t, []string{"skipped the operations without a value, such as :init of line 1"}, h.Notes)
}

func TestAFailureIsNotTakenForAnotherTransactions(t *testing.T) {
	const both = `{:type :invoke, :value [[:append 1 1]]} {:type :invoke, :value [[:append 1 2] [:append 1 3]]}`
	_, err := ReadListAppend([]byte(both + `{:type :fail, :value [[:append 1 1]]}`))
	require.ErrorContains(t, err, "the :fail of process 0 does not have the steps of its :invoke")

	h, err := ReadListAppend([]byte(both + `{:type :fail, :value [[:append 1 2]]}`))
	require.NoError(t, err)
	require.Equal(t, []string{"? 1-0 append(1, 1)", "fail 2-3 append(1, 2), append(1, 3)"}, described(h))
}
