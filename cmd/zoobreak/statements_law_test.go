package main_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// statingProgram is a script that must finish, and what its author last meant to say about the condition "ok".
type statingProgram struct {
	lines           []string
	now, falseSince int // in seconds
	holds, readable bool
	everUnreadable  bool
}

// The faults of its scenario end at 10 s, and a condition then has 62 s.
const faultsEnd, allowed = 10, 62

func drawStatingProgram(r *rand.Rand) *statingProgram {
	p := &statingProgram{lines: []string{"echo 'zoobreak: always started true'"}, holds: true, readable: true}
	p.sleep([]int{1, 15}[r.IntN(2)])
	for i := range 1 + r.IntN(3) {
		holds, readable := r.IntN(2) == 0, i == 0 || r.IntN(3) > 0
		forms := []string{"zoobreak: eventually ok %t", "INFO zoobreak: eventually ok %t"}
		if !readable {
			forms = []string{"INFO zoobreak: eventually ok %t for now", `INFO zoobreak: eventually "ok" is-%t`, "INFO zoobreak: eventually ok %.0s"}
		}
		line, _, _ := strings.Cut(fmt.Sprintf(forms[r.IntN(len(forms))], holds), "%!")
		if !holds && (p.holds || !p.readable) {
			p.falseSince = p.now
		}
		p.lines, p.holds, p.readable = append(p.lines, "echo '"+line+"'"), holds, readable
		p.everUnreadable = p.everUnreadable || !readable
		p.sleep(1 + r.IntN(5))
	}
	p.sleep([]int{0, 20, 85}[r.IntN(3)])
	return p
}

func (p *statingProgram) sleep(seconds int) {
	p.lines, p.now = append(p.lines, fmt.Sprint("sleep ", seconds)), p.now+seconds
}

// What was stated is judged, or the user is told.
func TestNoStatementIsDroppedInSilence(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	seen := map[string]bool{}
	for seed := range uint64(30) {
		p := drawStatingProgram(rand.New(rand.NewPCG(seed, 3)))
		script := strings.Join(p.lines, "\n")
		_, zoobreak := programsIn(t, map[string]string{"p.sh": script, "s.yaml": "roles: [{name: c, finish: true, command: sh p.sh}]\nfaults: {max: 0}\n"})
		r := zoobreak("hunt", "-v", "s.yaml", "--seeds", "1..1", "--shrink", "0")
		code, says := 0, `eventually "ok": judged`
		switch {
		case !p.readable:
			code, says = 2, `warning: eventually "ok": .*could not be read`
		case !p.holds && p.now-max(p.falseSince, faultsEnd) > allowed:
			code, says = 1, `"ok" does not hold when the program ends`
		case !p.holds:
			says = `warning: eventually "ok": .*ended while it was false`
		case p.now <= faultsEnd:
			says = `eventually "ok": (tested nothing|judged)`
		}
		if code == 0 && (p.everUnreadable || strings.Contains(r.out, `eventually "ok": tested nothing`)) {
			code = 2
		}
		seen[says] = true
		require.Equal(t, code, r.code, "%s\n%s", script, r.out+r.err)
		require.Regexp(t, says, r.out+r.err, script)
	}
	require.GreaterOrEqual(t, len(seen), 4, "the seeds reach each kind of ending")
}
