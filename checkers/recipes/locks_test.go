package recipes

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

func TestWhoIsOvertaken(t *testing.T) {
	judged(t, FIFO(), "A has /lock/a\n B has /lock/b\n A acquires /lock 1\n A releases /lock\n /lock/a is gone\n B acquires /lock 2")
	judged(t, FIFO(), "A has /lock/a\n B has /lock/b\n B acquires /lock 2", "FIFO: overtaken")
	judged(t, FIFO(), "A has /lock/a\n B has /lock/b\n A expires\n /lock/a is gone\n B acquires /lock 2")
	judged(t, FIFO(), "A has /lock/a\n B has /other/b\n B acquires /other 2")
	require.Equal(t, outcome.Vacuous, FIFO().Check(tell(t, "A has /lock/a\n B acquires /lock 0")).Verdict, "nobody knows B's place")
}

func TestWhatComesBeforeTheGracePeriodIsOver(t *testing.T) {
	const failed = "A has /lock/a\n A acquires /lock 1\n B has /lock/b\n A expires\n /lock/a goes with its session\n"
	judged(t, Grace(time.Second), failed+"2s\n B acquires /lock 3")
	judged(t, Grace(time.Second), failed+"500ms\n B acquires /lock 3", "GRACE: granted too early")
	judged(t, Grace(time.Second), "A has /lock/a\n A acquires /lock 1\n B has /lock/b\n C does intrude /lock\n /lock/a is gone\n B acquires /lock 3", "GRACE: granted too early")
	judged(t, Grace(time.Second), "A acquires /lock 1\n B acquires /lock 2") // no server says which nodes there were
	judged(t, Grace(time.Second), failed+"fault clockrate client 2\n B acquires /lock 3")
	judged(t, Grace(time.Second), "A has /lock/a\n A acquires /lock 1\n B has /lock/b\n A releases /lock\n /lock/a is gone\n B acquires /lock 3")
}

func TestWhoIsAskedForALock(t *testing.T) {
	const held = "10s\n A has /lock/a\n A acquires /lock 1\n"
	judged(t, Revocation(), held+"B does revoke /lock\n A is asked for /lock 1\n A releases /lock")
	judged(t, Revocation(), held+"B does revoke /lock\n 3s\n A releases /lock", "REVOKE: the holder is not told")
	judged(t, Revocation(), held+"B does revoke /lock\n 800ms\n A releases /lock", "REVOKE: the holder is not told") // it had just a second
	judged(t, Revocation(), held+"B does revoke /lock\n A releases /lock")                                           // it had hardly time
	judged(t, Revocation(), held+"fault isolate client 1\n B does revoke /lock\n 3s\n A releases /lock")
	judged(t, Revocation(), "B does revoke /lock\n"+held+"A is asked for /lock 1", "REVOKE: who came later is told")
}

func TestHowManyLookAtARelease(t *testing.T) {
	const free = "A has /lock/a\n B has /lock/b\n C has /lock/c\n /lock/a is gone\n"
	judged(t, Herd(1), free+"B hears that /lock/a is deleted\n B looks by children /lock")
	judged(t, Herd(1), free+"B hears that /lock/a is deleted\n B looks by children /lock\n C hears that /lock/a is deleted\n C looks by getw /lock/b", "HERD: many look at a release")
	judged(t, Herd(1), free+"B hears that /lock has other children\n C hears that /lock has other children\n C looks by children /lock\n B looks by children /lock", "HERD: many look at a release")
	judged(t, Herd(1), free+"A hears that /lock/a is deleted\n A looks by children /lock\n B hears that /lock/a is deleted\n B looks by children /lock") // it was its own
	judged(t, Herd(1), free+"B hears that /lock/z is deleted\n B looks by children /lock\n C hears that /lock/a is deleted\n C looks by children /lock")
	came := "A has /lock/a\n /lock/a is gone\n B has /lock/b\n C hears that /lock has other children\n C looks by children /lock"
	require.Equal(t, outcome.Vacuous, Herd(1).Check(tell(t, came)).Verdict, "somebody has come, and nobody has gone")
}

// What is judged is measured as well: a herd of two is worse than one of none.
func TestHerdsAndWaitersThatAreOvertakenAreCounted(t *testing.T) {
	const free = "A has /lock/a\n B has /lock/b\n C has /lock/c\n /lock/a is gone\n B hears that /lock/a is deleted\n B looks by children /lock\n"
	one := judged(t, Herd(2), free)
	require.Equal(t, outcome.Spread{1: 1}, one.Measured[Herded])
	two := judged(t, Herd(2), free+"C hears that /lock/a is deleted\n C looks by children /lock\n /lock/b is gone\n C hears that /lock/b is deleted")
	require.Equal(t, outcome.Spread{0: 1, 2: 1}, two.Measured[Herded])
	unfair := judged(t, FIFO(), "A has /lock/a\n B has /lock/b\n C has /lock/c\n A acquires /lock 1\n C acquires /lock 3", "FIFO: overtaken")
	require.Equal(t, outcome.Spread{0: 1, 2: 1}, unfair.Measured[Overtaken])
}

// Who stood still does not know that it has lost what it acquires again.
func TestWhoBelievesWhenItEntersAgain(t *testing.T) {
	const lost = "A expires\n B acquires /lock 2\n A acquires /lock 0"
	judged(t, Exclusion(), "A acquires /lock 1\n fault pause client 1\n fault over pause client 1\n"+lost)
	judged(t, Exclusion(), "fault pause client 1\n fault over pause client 1\n A acquires /lock 1\n"+lost, "ME-live: two holders")
	judged(t, Exclusion(), "fault over pause client 1\n A acquires /lock 1\n"+lost, "ME-live: two holders") // which had begun before the evidence
}

func TestWhichWatchesAreLeft(t *testing.T) {
	judged(t, Leaks(), "A misses /lock/x-0000000001", "NO-LEAK: watch left behind")
	logged := tell(t, "A misses /lock/x-0000000001")
	logged.Ops[0].Kind = history.Note
	require.Empty(t, Leaks().Check(logged).Findings, "a line in a log leaves no watch")
	judged(t, Leaks(), "A misses /lock/x-0000000001\n A unwatches /lock/x-0000000001")
	judged(t, Leaks(), "A misses /lock/x-0000000001\n A expires")
	judged(t, Leaks(), "A misses /lock/x-0000000001\n A dies")
	require.Equal(t, outcome.Vacuous, Leaks().Check(tell(t, "A misses /ready")).Verdict)
	judged(t, Leaks(), "A misses /lock/x-0000000001\n A is cut off")                // some libraries let go of watches then
	judged(t, Leaks(), "A misses /ready\n A misses /lock/x-0000000001\n A expires") // the first may come yet
}

// lockWord is what only stories of locks tell of a client.
func (s *teller) lockWord(op history.Op, w []string, text string) {
	switch {
	case strings.HasPrefix(text[2:], "is asked for "):
		op.Kind, op.Name, op.Path, op.Token = history.Recipe, Asked, wire.Path(w[3]), s.number(w[4])
	case strings.HasSuffix(text, " is deleted"):
		op.Kind, op.Name, op.Path = history.Event, "watch deleted", wire.Path(w[2])
	case strings.HasSuffix(text, " has other children"):
		op.Kind, op.Name, op.Path = history.Event, "watch children changed", wire.Path(w[2])
	case w[0] == "misses":
		op.Kind, op.Name, op.Path, op.Text = history.Call, "existsw", wire.Path(w[1]), "false"
	case w[0] == "unwatches":
		op.Kind, op.Name, op.Path = history.Wire, wire.OpRemoveWatches.String(), wire.Path(w[1])
	case strings.HasSuffix(text, "is cut off"):
		op.Kind, op.Name = history.Event, "session disconnected"
	case w[0] == "looks":
		op.Kind, op.Name, op.Path = history.Call, w[2], wire.Path(w[3])
	default:
		s.t.Fatalf("nobody understands %q", text)
	}
	s.did(op, history.OK)
}
