//go:build linux

package memlimit

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyALackOfMemoryLosesItsReport(t *testing.T) {
	for _, c := range []struct {
		printed, ending string
		exhausted       bool
		shown           string
	}{
		{"a note\n", "exit 0", false, "a note\n"},
		{"a note\nfatal error: runtime: out of memory\n\ngoroutine 1\n", "exit 2", true, "a note\n"},
		{"runtime: out of memory: cannot allocate 8-byte block\nfatal error: out of memory\n", "exit 2", true, ""},
		{"a note\n", "kill -KILL $$", true, "a note\n"},
		{"fatal error: concurrent map writes\n", "exit 2", false, "fatal error: concurrent map writes\n"},
		{"fatal error: out of memory\nwas the last line of a client\n", "exit 1", false, "fatal error: out of memory\nwas the last line of a client\n"},
	} {
		var shown strings.Builder
		child := exec.Command("sh", "-c", `printf %s "$0" >&2; `+c.ending, c.printed)
		child.Stderr = &shown
		exhausted, _ := Try(child)
		assert.Equal(t, c.exhausted, exhausted, c.printed)
		assert.Equal(t, c.shown, shown.String())
	}
}
