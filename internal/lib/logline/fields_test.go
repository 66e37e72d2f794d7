package logline

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheFieldOfALevelCountsMoreThanAnEarlierWord(t *testing.T) {
	long := strings.Repeat("x", headBytes)
	for line, want := range map[string]Level{
		`{"message":"` + long + `","thread_name":"main","level":"ERROR"}`:    Failure,
		`{"message":"an ERROR was retried","level":"INFO"}`:                  Routine,
		`{"message":"got {\"level\":\"error\"}` + long + `","level":"INFO"}`: Routine,
		"10:00:01.500 [LOG-WRITER-2] ERROR shop.Ledger - no space":           Failure,
		"10:00:01.500 [ERROR-REPORTER-2] INFO  shop.Ledger - sent":           Routine,
		"10:00:01.500 [pool-" + long + "] WARN  shop.Ledger - slow":          Warning,
		"10:00:01.500 INFO relayed [worker-1] ERROR from a peer":             Routine,
		"FINE: cannot reuse the buffer":                                      Routine,
		"[CONFIG] failover is on":                                            Routine,
		"2026-01-01T00:00:01Z\tDPANIC\tshop/ledger.go:7\tnegative balance":   Fatal,
	} {
		level, named := LevelOf(line)
		assert.True(t, named, line)
		assert.Equal(t, want, level, line)
	}
	_, named := LevelOf("CONFIG SET has failed")
	assert.False(t, named)
}

func TestOlderPlansTakeTheFirstWord(t *testing.T) {
	const line = "10:00:01.500 [LOG-WRITER-2] ERROR shop.Ledger - no space"
	assert.Equal(t, "shop.Ledger - no space", Message(line))
	older := Levels{FirstWord: true}
	level, _ := older.Of(line)
	assert.Equal(t, Routine, level)
	assert.Contains(t, older.Message(line), "WRITER")
}
