//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"os"
	"strconv"
	"sync"
	"syscall"
)

// TraceEnv names a file to which every trapped call is appended. Two such files show where two runs part.
const TraceEnv = "ZOOBREAK_SYSCALLS"

var traceFile = sync.OnceValue(func() *os.File {
	if os.Getenv(TraceEnv) == "" {
		return nil
	}
	f, err := os.OpenFile(os.Getenv(TraceEnv), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o666)
	if err != nil {
		fmt.Fprintf(os.Stderr, "zoobreak: %s: %v\n", TraceEnv, err)
	}
	return f
})

func (h *host) trace(t *thread, r result) {
	if traceFile() == nil {
		return
	}
	call := "(return from clone or execve)"
	if 0 <= t.Number && int(t.Number) < len(calls) {
		call = fmt.Sprintf("%s%x", t.row().name, t.Args[:4])
	}
	for i := 0; i < 2 && t.row().has(takesPath); i++ {
		if s, ok := t.String(t.Args[i]); ok {
			call += " " + strconv.Quote(h.guest.config.Mask.Text(s))
			break
		}
	}
	outcome := strconv.Itoa(int(r))
	switch {
	case r == native:
		outcome = "native"
	case r < 0:
		outcome = syscall.Errno(-r).Error()
	}
	fmt.Fprintf(traceFile(), "%.6f %s %d %s = %s\n", float64(h.now()-h.uptime)/1e9, h.about.Name, t.id, call, outcome)
}
