package zootest

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const abandonedNode = "go-zookeeper/abandoned-node"

// turnWith takes one turn at a lock. After an error, the caller tries again in the same session.
type turnWith func(p *Process, conn *zk.Conn)

func takingTurns(turns ...turnWith) func(*Process) {
	return func(p *Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		if err != nil {
			panic(err)
		}
		defer conn.Close()
		_, _ = conn.Create("/lock", nil, 0, zk.WorldACL(zk.PermAll))
		for n := 0; p.Running(); n++ {
			p.Acquiring("/lock")
			turns[n%len(turns)](p, conn)
			time.Sleep(500 * time.Millisecond)
		}
	}
}

func untilDeleted(remove func() error) {
	for err := remove(); err != nil && err != zk.ErrNoNode; err = remove() {
		time.Sleep(100 * time.Millisecond)
	}
}

func stockTurn(p *Process, conn *zk.Conn) {
	if lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll)); lock.Lock() == nil {
		p.Acquired(0)
		p.Released()
		untilDeleted(lock.Unlock)
	}
}

// forgetfulTurn does not unlock after an error.
func forgetfulTurn(p *Process, conn *zk.Conn) {
	if lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll)); lock.Lock() == nil {
		p.Acquired(0)
		_, _, err := conn.Exists("/jobs")
		p.Released()
		if err == nil {
			untilDeleted(lock.Unlock)
		}
	}
}

// handWrittenTurn sends what Lock sends, and has the same mistake.
func handWrittenTurn(p *Process, conn *zk.Conn) {
	node, err := conn.CreateProtectedEphemeralSequential("/lock/lock-", nil, zk.WorldACL(zk.PermAll))
	if err != nil {
		return
	}
	line, _, err := conn.Children("/lock")
	if err != nil {
		return
	}
	if len(line) > 1 {
		<-p.Context().Done()
		return
	}
	p.Acquired(0)
	p.Released()
	untilDeleted(func() error { return conn.Delete(node, -1) })
}

func init() {
	const why = "a few seeds show this defect too"
	rare := []Option{Accept("go-zookeeper/stale-grant", why), Accept("go-zookeeper/double-create", why)}
	add := func(name string, program func(*Process), options ...Option) {
		victims = append(victims, testing.InternalTest{Name: "Cause" + name, F: func(t *testing.T) {
			Hunt(t, World{Clients: 1, Duration: 3 * time.Second}, program, append(options, rare...)...)
		}})
	}
	byName := Accept(abandonedNode, "it is the library's")
	add("Stock", takingTurns(stockTurn))
	add("StockAccepted", takingTurns(stockTurn), byName)
	add("Forgetful", takingTurns(forgetfulTurn), byName)
	add("HandWritten", takingTurns(handWrittenTurn), byName)
	add("Both", takingTurns(forgetfulTurn))
	add("Two", takingTurns(forgetfulTurn, handWrittenTurn), byName, KeepGoing())
	add("TwoAccepted", takingTurns(forgetfulTurn, handWrittenTurn), Accept("program-stuck", "too much"), Accept("lock-granted", "likewise"))
}

func huntCause(t *testing.T, dir, name string) (passed bool, output string) {
	return victim(t, dir, fmt.Sprintf("^Cause%s$", name), "-zoobreak.seeds=1..24", "-zoobreak.shrink=10")
}

func TestTheNameOfADefectAcceptsNothingElse(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ParallelWithShortSeeds(t)
	const blame = "This is " + abandonedNode
	for _, c := range []struct {
		name           string
		passes, blames bool
	}{{"Stock", false, true}, {"StockAccepted", true, false}, {"Forgetful", false, false}, {"HandWritten", false, false}, {"Both", false, false}} {
		passed, output := huntCause(t, t.TempDir(), c.name)
		require.Equal(t, c.passes, passed, "%s: %s", c.name, output)
		require.Equal(t, c.blames, strings.Contains(output, blame), "%s: %s", c.name, output)
		require.Equal(t, !c.passes, strings.Contains(output, "behind a node"), "%s: %s", c.name, output)
	}
}

func TestTwoMistakesWithOneSignatureAreVariants(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ParallelWithShortSeeds(t)
	dir := t.TempDir()
	passed, output := huntCause(t, dir, "Two")
	require.False(t, passed)
	require.Regexp(t, `Look first at \S+ forgetfulTurn`, output)
	require.Contains(t, output, "Variant 2 of this signature: it points at handWrittenTurn")
	require.GreaterOrEqual(t, len(files(t, filepath.Join(dir, kept, "*.json"))), 2)

	passed, output = huntCause(t, t.TempDir(), "TwoAccepted")
	require.True(t, passed, output)
	require.Regexp(t, `the acceptance of "[a-z-]+" covers \d variants`, output)
}
