package frames

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func types(c Chain) (all []string) {
	for _, e := range c {
		all = append(all, e.Type)
	}
	return all
}

func TestAChainHasOnlyTheCausesOfItsException(t *testing.T) {
	java := strings.Split(`org.apache.zookeeper.KeeperException$SessionExpiredException: caught and logged
	at a.B.c(B.java:1)
Exception in thread "main" java.lang.IllegalStateException: no
	at a.B.d(B.java:2)
Caused by: org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss`, "\n")
	assert.Equal(t, []string{"IllegalStateException", "ConnectionLossException"}, types(LastChain(java, "IllegalStateException")))

	python := strings.Split(`kazoo.exceptions.ConnectionLoss

During handling of the above exception, another exception occurred:

Traceback (most recent call last):
  File "a.py", line 3, in <module>
RuntimeError: no
AssertionError: later`, "\n")
	assert.Equal(t, []string{"RuntimeError", "ConnectionLoss"}, types(LastChain(python, "RuntimeError")))
	assert.Equal(t, []string{"AssertionError"}, types(LastChain(python, "AssertionError")))
}

func TestPytestsReportIsReadWithoutItsSourceAndCapturedLog(t *testing.T) {
	report := strings.Split(`    except ConnectionLoss:
>   assert stored == 60
E   assert 45 == 60
E    +  where 45 = len(stored)
------ Captured stderr call ------
kazoo.exceptions.ConnectionLoss`, "\n")
	assert.Equal(t, []string{"AssertionError"}, types(PytestChain(report)))
	assert.Nil(t, PytestChain(report[4:]))
}

func TestAMistakeIsFoundInALoggersLine(t *testing.T) {
	for line, want := range map[string]string{
		"java.util.ConcurrentModificationException: null":                         "ConcurrentModificationException",
		"WARN failed: java.lang.RuntimeException: java.lang.NullPointerException": "NullPointerException",
		"listener failed: KeyError('a')":                                          "KeyError",
		"RuntimeError: dictionary changed size during iteration":                  "RuntimeError",
		"    except KeyError:":                                                    "",
		"kazoo.exceptions.NoNodeError: ":                                          "",
		"a TypeError is expected here":                                            "",
	} {
		e, _ := FindMistake(line)
		require.Equal(t, want, e.Type, line)
	}
}
