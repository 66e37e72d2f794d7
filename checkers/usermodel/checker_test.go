package usermodel

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// counter adds its input, and returns the sum. Unless it takes nil, it panics on the output of an unknown call.
func counter(t *testing.T, takesNil bool) *Checker {
	c, err := New[int, int](porcupine.Model{
		Init: func() any { return 0 },
		Step: func(state, input, output any) (bool, any) {
			sum := state.(int) + input.(int)
			return takesNil && output == nil || output.(int) == sum, sum
		},
		DescribeState: func(state any) string { return fmt.Sprint("<b>", state) },
	})
	require.NoError(t, err)
	return c
}

// Results of calls that did not succeed.
const unknown, refused = -1, -2

// sequence is a history of calls, one after the other, each an input and its result.
func sequence(calls ...[2]int) *history.Log {
	log := &history.Log{}
	for i, c := range calls {
		op := history.Op{Client: 1, Process: i, Kind: history.Operation, Name: "int", Call: uint64(2*i + 1), Return: uint64(2*i + 2)}
		op.Args = history.JSON(fmt.Sprint(c[0]))
		switch c[1] {
		case unknown:
			op.Status = history.Unknown
		case refused:
			op.Status = history.Fail
		default:
			op.Status, op.Result = history.OK, history.JSON(fmt.Sprint(c[1]))
		}
		log.Ops = append(log.Ops, op)
	}
	return log
}

func TestVerdicts(t *testing.T) {
	for name, c := range map[string]struct {
		calls            [][2]int
		withNil, without outcome.Verdict
	}{
		"in order":          {[][2]int{{1, 1}, {2, 3}}, outcome.Pass, outcome.Pass},
		"stale":             {[][2]int{{1, 1}, {0, 0}}, outcome.Fail, outcome.Fail},
		"never applied":     {[][2]int{{1, unknown}, {0, 0}}, outcome.Pass, outcome.Pass},
		"applied late":      {[][2]int{{1, unknown}, {0, 0}, {0, 1}}, outcome.Pass, outcome.Pass},
		"applied unseen":    {[][2]int{{1, unknown}, {2, 3}}, outcome.Pass, outcome.Unknown},
		"refused, applied":  {[][2]int{{1, refused}, {0, 1}}, outcome.Fail, outcome.Fail},
		"many failed reads": {append(slices.Repeat([][2]int{{0, unknown}}, 60), [2]int{0, 1}), outcome.Fail, outcome.Fail},
	} {
		require.Equal(t, c.withNil, counter(t, true).Check(sequence(c.calls...)).Verdict, name)
		require.Equal(t, c.without, counter(t, false).Check(sequence(c.calls...)).Verdict, name)
	}
}

func TestTheFirstOffenderIsNamedAndDrawn(t *testing.T) {
	c, log := counter(t, true), sequence([2]int{1, 1}, [2]int{2, 3}, [2]int{0, 1}, [2]int{0, 9})
	require.Regexp(t, `^0 -> 1 by client A .* state <b>3, after 2 -> 3 `, c.Check(log).Findings[0].Message)
	x, ok := c.Counterexample(log)
	require.True(t, ok)
	var page strings.Builder
	require.NoError(t, x.Draw(&page, nil))
	require.Contains(t, page.String(), `client A: 0 -\u003e 1`)
	require.Contains(t, page.String(), `\u0026lt;b\u0026gt;3`)
}

func TestAFindingHasTheModelsWordsForItsCalls(t *testing.T) {
	c, log := counter(t, true), sequence([2]int{0, 0}, [2]int{1, 1}, [2]int{0, 0}, [2]int{5, 6})
	require.Empty(t, c.Check(log).Findings[0].Calls)
	c.model.DescribeOperation = func(input, output any) string { return fmt.Sprintf("add(%v) = %v", input, output) }
	require.Equal(t, map[uint64]string{1: "add(0) = 0", 3: "add(1) = 1", 5: "add(0) = 0"}, c.Check(log).Findings[0].Calls)
}

func TestPartitionsAreCheckedApart(t *testing.T) {
	c, log := counter(t, true), sequence([2]int{1, 1}, [2]int{2, 2})
	require.Equal(t, outcome.Fail, c.Check(log).Verdict)
	c.model.Partition = func(all []porcupine.Operation) [][]porcupine.Operation { return slices.Collect(slices.Chunk(all, 1)) }
	require.Equal(t, outcome.Pass, c.Check(log).Verdict)
}

func TestAPanicOfTheModelLeavesTheRunUndecided(t *testing.T) {
	c := counter(t, true)
	c.model.Init = func() any { return "zero" }
	require.Contains(t, c.Check(sequence([2]int{1, 1})).Reason, "the model panicked on the input 1")
	c.model.Init = func() any { panic("no state") }
	require.Contains(t, c.Check(sequence([2]int{1, 1})).Reason, "Init or Partition panicked: no state")
}

func TestAPanicInADescriptionKeepsTheFinding(t *testing.T) {
	c, log := counter(t, true), sequence([2]int{1, 1}, [2]int{0, 0})
	c.model.DescribeOperation = func(_, _ any) string { panic("no words") }
	c.model.DescribeState = func(any) string { panic("no words") }
	require.Regexp(t, `^0 -> 0 by .* state 1, after 1 -> 1 [^;]*; also, [^;]* panicked: no words$`, c.Check(log).Findings[0].Message)
	x, _ := c.Counterexample(log)
	require.NoError(t, x.Draw(&strings.Builder{}, nil))
}

func TestAModelThatReadsNilAsZeroGivesNoFalseFinding(t *testing.T) {
	c := counter(t, false)
	c.model.Step = func(state, version, output any) (bool, any) { // a versioned write, which gives 1 if it has matched
		if matched, _ := output.(int); matched == 0 {
			return state != version, state
		}
		return state == version, state.(int) + 1
	}
	require.Equal(t, outcome.Pass, c.Check(sequence([2]int{0, 1}, [2]int{1, unknown}, [2]int{2, 1})).Verdict)
	require.Equal(t, outcome.Fail, c.Check(sequence([2]int{0, 1}, [2]int{1, unknown}, [2]int{0, 1})).Verdict)

	c.model.Step = func(state, input, output any) (bool, any) { // it returns twice the former sum
		doubled, _ := output.(int)
		return doubled == 2*state.(int), state.(int) + input.(int)
	}
	require.Equal(t, outcome.Unknown, c.Check(sequence([2]int{1, 0}, [2]int{2, unknown}, [2]int{1, 6})).Verdict)
}

func TestTheSearchUsesTheModelsHash(t *testing.T) {
	c, hashed := counter(t, true), 0
	c.model.Hash = func(state any) uint64 {
		hashed++
		return uint64(state.(int))
	}
	require.Equal(t, outcome.Pass, c.Check(sequence([2]int{1, unknown}, [2]int{2, 3})).Verdict)
	require.Positive(t, hashed)
}
