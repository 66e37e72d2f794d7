package logline

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLevelsThatOnlyOneLoggerHas(t *testing.T) {
	for line, want := range map[string]Level{
		"2026/01/01 00:00:00 [emerg] 1#1: bind() failed":            Fatal,
		"2026/01/01 00:00:00 [alert] 1#1: worker 7 is gone":         Failure,
		"[Thu Jan 01 00:00:00.1 2026] [core:error] [pid 7] no file": Failure,
		`{"level":60,"msg":"no store"}`:                             Fatal,
		`{"level":30,"msg":"retry"}`:                                Routine,
		"\x1b[31mERROR\x1b[0m no store":                             Failure,
		`{"@l":"Verbose","@m":"retry"}`:                             Routine,
		`{"s":"D2","msg":"retry"}`:                                  Routine,
		"severity=emergency no store":                               Fatal,
		"00:00:00 VRB] retry":                                       Routine,
		"fail: Shop.Cart[0]":                                        Failure,
		"FATA[0003] no store":                                       Fatal,
		"2026-01-01  0:00:00 0 [Note] Cannot open a file":           Routine,
	} {
		level, named := LevelOf(line)
		assert.True(t, named, line)
		assert.Equal(t, want, level, line)
		_, named = Levels{CommonOnly: true}.Of(line)
		assert.False(t, named, "older plans keep their signatures: %s", line)
	}
}

func TestALaterWordIsNoLevel(t *testing.T) {
	for _, line := range []string{
		`{"level":30,"msg":"got ERROR"}`, "INFO rule 1 [alert] is loaded", "sent an ALERT", "may fail: no", `{"level":600}`,
	} {
		level, _ := LevelOf(line)
		assert.Equal(t, Routine, level, line)
	}
}
