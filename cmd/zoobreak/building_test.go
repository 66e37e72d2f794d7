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
	for second := range 700 {
		b.show(began.Add(time.Duration(second) * time.Second))
		b.Write([]byte("some/package\n"))
	}
	require.Equal(t, "zoobreak: building it: 5 packages in 5s\nzoobreak: building it: 20 packages in 20s\n"+
		"zoobreak: building it: 80 packages in 80s\nzoobreak: building it: 320 packages in 320s\nzoobreak: building it: 620 packages in 620s\n", log.String())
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
