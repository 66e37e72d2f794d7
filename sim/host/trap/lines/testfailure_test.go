package lines

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

func TestATestDeclaresItsFailure(t *testing.T) {
	for line, cause := range map[string]string{
		"shards org.opentest4j.AssertionFailedError expected%208%0Abut%20was%207 a.ShardsTest.shards ShardsTest.java 17": "ShardsTest.java:17",
		"shards java.io.IOException expected%208 a.Shards.start Shards.java 3":                                           "IOException",
	} {
		var r TestReport
		taken, mistake := r.Declare(testFailed+line, 5)
		require.True(t, taken)
		require.Nil(t, mistake)
		r.Declare(testFailed+"later Error %", 6)
		test := r.Failed()
		require.Equal(t, "shards", test.Name)
		require.Equal(t, cause, test.Cause)
		require.Regexp(t, `^\w+: expected 8$`, test.Message)
		require.Len(t, test.Stack, 1)
	}
}

func TestARunnersReportStillNamesADeclaredFailure(t *testing.T) {
	var r TestReport
	for _, line := range []string{"____ test_a ____", "    assert a == b", "E   assert 1 == 2", "==== 1 failed ===="} {
		r.Read(line, 1)
	}
	r.Declare(testFailed+"test_a AssertionError % test_a test_a.py 4", 2)
	require.Equal(t, "assert a == b", r.Failed().Cause)
	require.Equal(t, 4, r.Failed().Stack[0].Number)
}

func TestAMalformedFailureOfATestIsABadDeclaration(t *testing.T) {
	var r TestReport
	_, mistake := r.Declare(testFailed+"shards", 1)
	require.Equal(t, history.BadDeclaration, mistake.Kind)
	require.False(t, r.HasDeclared())
}

func TestAnExitFailsATestThatHasBegunAndNotEnded(t *testing.T) {
	var early, late, program TestReport
	early.Declare(testBegan+"a%20test", 1)
	late.Declare(testBegan+"a%20test", 1)
	late.Declare(testEnded, 2)
	for _, r := range []*TestReport{&early, &late, &program} {
		r.ExitedCleanly(3)
	}
	require.Equal(t, "a test", early.Failed().Name)
	require.Equal(t, "EarlyExit: the process exits with 0 before the test has ended", early.Failed().Message)
	require.False(t, late.HasDeclared())
	require.False(t, program.HasDeclared())
}

func TestAnExceptionOfPytestMayHaveAnyName(t *testing.T) {
	var r TestReport
	r.Declare(testFailed+"test_a ConnectionLoss %", 1)
	for _, line := range []string{"___ test_a ___", "E   NodeExistsError", "During handling of the above exception:", "E   kazoo.ConnectionLoss"} {
		r.Read(line, 1)
	}
	require.Equal(t, "kazoo.ConnectionLoss", r.Failed().Message)
	require.Equal(t, "NodeExistsError", r.Take()[0].Test.Cause)
}

func TestAQuotedTracebackGivesTheMessage(t *testing.T) {
	var r TestReport
	for _, line := range []string{"___ test_a ___", "'NoneType' object is not iterable", quotedTraceback, "    zk.set(path)", "kazoo.ConnectionLoss"} {
		r.Read(line, 1)
	}
	require.Equal(t, "kazoo.ConnectionLoss", r.Failed().Message)
}
