package simnet_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheAcceptorLearnsOfAOneSidedResetLate(t *testing.T) {
	const reset = "closed connection reset by peer"
	for name, learns := range map[string]func(w *world, tell func()){
		"by writing": func(w *world, _ func()) { w.say(w.server, "x") },
		"at the end": func(_ *world, tell func()) { tell() },
	} {
		t.Run(name, func(t *testing.T) {
			w := build(1)
			w.connect()
			tells := w.net.ResetOneEnd(w.server.h, w.client.h, false)
			require.Len(t, tells, 1)
			w.pass(5000 * ms)
			require.Equal(t, []string{"connected", reset}, w.client.seen)
			require.Equal(t, []string{"accepted"}, w.server.seen)

			learns(w, tells[0])
			w.pass(20 * ms)
			w.connect()
			tells[0]()
			w.pass(20 * ms)
			require.Equal(t, []string{"accepted", reset, "accepted"}, w.server.seen, "the next connection is not touched")
			require.Empty(t, w.client.got)
		})
	}
}

func TestADialerThatOnlyReadsNeverLearnsOfAResetAtTheAcceptor(t *testing.T) {
	const reset = "closed connection reset by peer"
	w := build(1)
	w.connect()
	require.Len(t, w.net.ResetOneEnd(w.server.h, w.client.h, true), 1)
	w.pass(3_600_000 * ms)
	require.Equal(t, []string{"connected"}, w.client.seen)
	require.Equal(t, []string{"accepted", reset}, w.server.seen)

	w.say(w.client, "x")
	w.pass(20 * ms)
	require.Equal(t, []string{"connected", reset}, w.client.seen)
	require.Empty(t, w.server.got)
}
