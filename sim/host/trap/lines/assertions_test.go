package lines_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

func TestAssertions(t *testing.T) {
	_, failures, declared := readAll(`zoobreak: always sum is even True
zoobreak: always "sum is even" false {"sum": 3}
zoobreak: always sum is even false again
zoobreak: sometimes retried false
zoobreak: reachable drained after 3 tries
INFO zoobreak: unreachable lost id=7
zoobreak: always forgotten`)
	assert.Equal(t, []outcome.Assertion{
		{Kind: outcome.Reachable, Name: "drained", True: 1},
		{Kind: outcome.Unreachable, Name: "lost", False: 1, Optional: true},
		{Kind: outcome.Sometimes, Name: "retried", False: 1},
		{Kind: outcome.Always, Name: "sum is even", True: 1, False: 2},
	}, declared.Assertions)
	require.Len(t, failures, 3)
	assert.Equal(t, history.ProcessFailure{Kind: history.AlwaysFailed, Assertion: "sum is even", Message: `{"sum": 3}`}, failures[0])
	assert.Equal(t, history.ProcessFailure{Kind: history.UnreachableReached, Assertion: "lost", Message: "id=7"}, failures[1])
	assert.Contains(t, failures[2].Message, "true or false is missing")
}

func TestAPatternMakesItsAssertionKnown(t *testing.T) {
	var patterns []lines.Pattern
	for _, declare := range []string{"reachable snapshot $1", "reachable $1", "reachable term-$1"} {
		p, err := lines.NewPattern(`snapshot (\d+)`, declare)
		require.NoError(t, err)
		patterns = append(patterns, p)
	}
	assert.Equal(t, []outcome.Assertion{{Kind: outcome.Reachable, Name: "snapshot"}}, lines.NewReader(patterns, true).Next().Declared("a").NeverHeld())
}

func TestTheOutputOfAnSDK(t *testing.T) {
	const output = `{"antithesis_sdk": {"protocol_version": "1.1.0"}}
{"antithesis_assert": {"assert_type": "reachability", "message": "split", "hit": false, "must_hit": true, "condition": false}}
{"antithesis_assert": {"assert_type": "reachability", "message": "panic", "hit": false, "must_hit": false, "condition": false}}
{"antithesis_assert": {"assert_type": "always", "message": "rare", "hit": false, "must_hit": false, "condition": false}}
{"antithesis_assert": {"assert_type": "sometimes", "message": "retried", "hit": true, "must_hit": true, "condition": true}}
{"antithesis_assert": {"assert_type": "alw
{
  "antithesis_setup": {"status": "complete", "details": null}
}{"my_event": 1}
{"antithesis_assert": {"assert_type": "always", "message": "even", "hit": true, "must_hit": true, "condition": false,
  "details": {"sum": 3}, "location": {"file": "/src/sum.go", "begin_line": 12}}}`
	for _, size := range []int{1, 100, len(output)} {
		var s lines.SDKStream
		var all lines.Line
		r := lines.NewReader(nil, true)
		for rest := output; rest != ""; rest = rest[min(size, len(rest)):] {
			for _, line := range s.Write(r, []byte(rest[:min(size, len(rest))])) {
				if all.Requests = append(all.Requests, line.Requests...); line.Failure != nil {
					all.Failure = line.Failure
				}
			}
		}
		assert.Equal(t, lines.Line{
			Requests: []record.Request{record.Fact{Kind: history.AssertionEvaluated, Guest: &history.Guest{Data: "retried"}}, record.Fact{Kind: history.SetupCompleted}},
			Failure:  &history.ProcessFailure{Kind: history.AlwaysFailed, Assertion: "even", Place: "sum.go:12", Message: `{"sum":3}`},
		}, all)
		declared := r.Declared("a")
		assert.Equal(t, []outcome.Assertion{{Kind: outcome.Reachable, Name: "split"}}, declared.NeverHeld())
		require.Len(t, declared[0].Ignored, 1)
		assert.Equal(t, 1, declared[0].Ignored[0].Count)
	}
}

func TestWhatTheSDKsReallyWrite(t *testing.T) {
	const holds, fails, unreadable = "holds", "fails", "unreadable"
	read := func(r *lines.Reader, fields string, size int) string {
		var s lines.SDKStream
		result := "dropped"
		for rest := `{"antithesis_assert": {"assert_type": "always", "message": "m", "hit": true, ` + fields + "}}\n"; rest != ""; rest = rest[min(size, len(rest)):] {
			for _, line := range s.Write(r, []byte(rest[:min(size, len(rest))])) {
				if line.Failure != nil {
					result = fails
				} else if len(line.Requests) > 0 {
					result = holds
				}
			}
		}
		if r.Next().Unreadable() != nil {
			return unreadable
		}
		return result
	}
	for fields, want := range map[string]string{
		`"condition": 0.0`:     fails,
		`"condition": null`:    fails,
		`"condition": [ ]`:     fails,
		`"condition": ""`:      fails,
		`"condition": "false"`: fails,
		`"condition": [0]`:     holds,
		`"condition": 3`:       holds,
		`"condition": NaN`:     holds,

		`"condition": false, "details": {"a": [NaN, -Infinity, inf, -nan], "b": "\"} NaN"}`: fails,
		`"condition": false, "location": {"begin_line": "?"}`:                               fails,
		"\"condition\": false, \"details\": {\"a\": \"two\n\tlines\"}":                      fails,

		`"details": {}`:                   unreadable,
		`"condition": no`:                 unreadable,
		`"condition": true, "details": {`: unreadable,
	} {
		for _, size := range []int{1, 1000} {
			assert.Equal(t, want, read(lines.NewReader(nil, true), fields, size), fields)
		}
	}
	strict := lines.NewReader(nil, true)
	strict.RequireStrictSDK()
	assert.Equal(t, unreadable, read(strict, `"condition": 0`, 1000))
}
