//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"strconv"
	"syscall"

	"github.com/zoobreak/zoobreak/internal/lib/secret"
)

func (h *host) trace(t *thread, r result) {
	if traceFile() == nil {
		return
	}
	mask := traceFile().learn(h.guest.mask())
	call := "(return from clone or execve)"
	if 0 <= t.Number && int(t.Number) < len(calls) {
		call = fmt.Sprintf("%s%x", t.row().name, t.Args[:4])
	}
	for i := 0; i < 2 && t.row().has(takesPath); i++ {
		if s, ok := t.String(t.Args[i]); ok {
			call += " " + strconv.Quote(mask.Text(s))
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
	fmt.Fprintf(traceFile().appended, "%.6f %s %d %s = %s\n", float64(h.now()-h.uptime)/1e9, h.about.Name, t.id, call, outcome)
}

func (g *Guest) mask() *secret.Mask {
	if g.config.Mask == nil {
		return nil
	}
	return g.config.Mask()
}
