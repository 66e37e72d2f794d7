package main

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestALongBuildIsAFewLinesOfALog(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	began := time.Unix(0, 0)
	b := &buildProgress{what: "it", line: &statusLine{to: &log, began: began, next: 5 * time.Second}}
	for second := range 120 {
		b.show(began.Add(time.Duration(second) * time.Second))
		b.Write([]byte("some/package\n"))
	}
	require.Equal(t, "zoobreak: building it: 5 packages in 5s\nzoobreak: building it: 15 packages in 15s\n"+
		"zoobreak: building it: 45 packages in 45s\nzoobreak: building it: 105 packages in 105s\n", log.String())
}

func TestATerminalHasOneLineOfProgress(t *testing.T) {
	t.Parallel()
	var screen strings.Builder
	s := &statusLine{to: &screen, terminal: true, began: time.Unix(0, 0)}
	for second := range int64(2) {
		s.show(time.Unix(second, 0), time.Duration.String)
	}
	s.clear()
	require.Equal(t, "0s\033[K\r1s\033[K\r\033[K", screen.String())
}
