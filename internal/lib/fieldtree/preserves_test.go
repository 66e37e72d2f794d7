package fieldtree

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/require"
)

func copyOf[T any](v T) *Tree { return Copy(map[string]reflect.Value{"v": reflect.ValueOf(v)}) }

func preserves[T any](read, before, after T) bool {
	return Preserves(copyOf(read), copyOf(before), copyOf(after))
}

type (
	row   struct{ balance, token int }
	table map[string]int
	ring  struct{ next *ring }
)

func TestAtomicChanges(t *testing.T) {
	require.True(t, preserves(0, 2, 3))
	require.True(t, preserves(9.5, 8.5, 7.5))
	require.True(t, preserves("a", "ab", "abc"))
	require.True(t, preserves([2]int{}, [2]int{1, 0}, [2]int{1, 1}))
	require.True(t, preserves(nil, []string{"b"}, []string{"b", "a"}))
	require.True(t, preserves(nil, table{"a": 1, "b": 1}, table{"a": 2, "b": 1}))
	require.True(t, preserves(&row{1, 1}, &row{2, 2}, &row{3, 3}))
}

func TestLostUpdates(t *testing.T) {
	require.False(t, preserves(0, 1, 1))
	require.False(t, preserves(0, 2, 1))
	require.False(t, preserves("", "a", "b"))
	require.False(t, preserves(nil, []int{1}, []int{2}))
	require.False(t, preserves(nil, table{"a": 1}, table{"b": 1}))
	require.False(t, preserves(nil, map[int]struct{}{1: {}}, map[int]struct{}{2: {}}))
	require.False(t, preserves(row{1, 1}, row{2, 2}, row{2, 3}))
	require.False(t, preserves(row{1, 1}, row{2, 1}, row{2, 3}))
	require.False(t, preserves(0, 0, 1), "what the others changed is not in this state")
}

func TestWhatCannotBeCopied(t *testing.T) {
	cycle := &ring{}
	cycle.next = cycle
	require.Nil(t, copyOf(cycle))
	require.Nil(t, copyOf(make([]int, maxValues)))
	require.False(t, preserves(nil, make(chan int), nil))
}
