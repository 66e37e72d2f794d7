package driver

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

func TestTheResultOfATransaction(t *testing.T) {
	c := workload.Call{Name: workload.Txn, Steps: []transactions.Step{{Op: transactions.Read}, {Op: transactions.Append}, {Op: transactions.Read}}}
	for _, text := range []string{`[[1001,1002],[]]`, `[['1001', '1002'], None]`, `[ [ 1001, 1002 ], null ]`, `[[1001 1002] []]`, `([1001, 1002], [''])`} {
		r, err := readLists(c, text)
		require.NoError(t, err, text)
		require.Equal(t, [][]int{{1001, 1002}, {}}, r.Lists, text)
	}
	for _, text := range []string{``, `[1001, 1002]`, `[[1001]]`, `[[1001], [], []]`, `[[1001], [1002`, `[[1001], [x]]`, `[[[1001]], []]`, `] [[1], [2]`} {
		_, err := readLists(c, text)
		require.ErrorContains(t, err, "one list of values for each read", text)
	}
}
