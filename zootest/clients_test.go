package zootest

import (
	"encoding/binary"
	"io"
	"net"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
)

func init() {
	victims = append(victims, []testing.InternalTest{
		{Name: "Overlapping", F: func(t *testing.T) {
			Hunt(t, World{Clients: 1, Duration: 3 * time.Second}, func(p *Process) {
				withSession(p, func(c *zk.Conn) {
					if c.Exists("/"); p.Seed().Chance(1, 4) {
						go c.Close() // waits for its reply inside a sync.Once, which the deferred Close then waits for
						time.Sleep(time.Microsecond)
					}
				})
			})
		}},
		{Name: "TwoCauses", F: func(t *testing.T) {
			Hunt(t, World{Clients: 1, Duration: 3 * time.Second}, hangsForTwoCauses, Accept("program-stuck: on a watch that never fires", "known"))
		}},
		{Name: "Surprised", F: func(t *testing.T) {
			Hunt(t, World{Clients: 1, Duration: 3 * time.Second}, func(p *Process) {
				withSession(p, func(c *zk.Conn) {
					before, _, changed, err := c.GetW("/config")
					if err != nil {
						return
					}
					<-changed
					if after, _, err := c.Get("/config"); err == nil && !slices.Equal(before, after) {
						t.Error("it has changed")
					}
				})
			}, Writes("/config"))
		}},
	}...)
}

func TestOverlappingCallsOfCloseAreNoFinding(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^Overlapping$", "-test.v=false", "-zoobreak.seeds=1..6")
	require.True(t, passed, output)
	require.NotContains(t, output, "could not be finished")
	passed, output = victim(t, t.TempDir(), "^Overlapping$", "-test.v=false", "-zoobreak.seeds=1..6", "-zoobreak.processes=false", onStockRuntime)
	require.True(t, passed, output)
	if !guest.Exact {
		require.Regexp(t, `warning: Overlapping: \d of 6 runs could not be finished: .*Close\) waits for a mutex, held by a goroutine that waits \(select\) at .*Close.*The deterministic runtime can run this`, output)
	}
}

func TestTheTimelineOfAnAssertionShowsWhatLedToIt(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ParallelWithShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^Surprised$", "-zoobreak.seeds=1..5")
	require.False(t, passed, output)
	require.Regexp(t, `(?s)client A is connected in session.*client A logs: authenticated.*client A sends getData /config with a watch.*sets /config to.*`+
		`client A gets the watch event .* /config.*client A sends getData /config: ".* \d\.\d+s  client A fails an assertion`, output)
}

// createTwiceWithOneXid numbers its requests as a client does that starts again at 1.
func createTwiceWithOneXid(p *Process) {
	conn, err := p.Dial("tcp", p.Servers()[0], time.Second)
	if err != nil {
		return
	}
	defer conn.Close()
	exchange(conn, int32(0), int64(0), int32(4000), int64(0), int32(16), [16]byte{})
	for range 2 {
		exchange(conn, int32(1), int32(1), int32(3), []byte("/n-"), int32(0), int32(1), int32(zk.PermAll),
			int32(5), []byte("world"), int32(6), []byte("anyone"), int32(zk.FlagSequence))
	}
}

// exchange sends the fields as one frame, and returns the length of the reply.
func exchange(conn net.Conn, fields ...any) int {
	var frame []byte
	for _, f := range fields {
		frame, _ = binary.Append(frame, binary.BigEndian, f)
	}
	conn.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(frame))), frame...))
	var length int32
	binary.Read(conn, binary.BigEndian, &length)
	n, _ := io.CopyN(io.Discard, conn, int64(length))
	return int(n)
}

func TestTwoWritesMayShareAnXid(t *testing.T) {
	out := under(t, createTwiceWithOneXid)
	creates := slices.DeleteFunc(slices.Clone(out.History.Ops), func(op history.Op) bool {
		return op.Client != 1 || op.Name != "create" || op.Xid != 1 || op.Status != history.OK
	})
	require.Len(t, creates, 2)
	require.Empty(t, rulesBroken(out))
}

func TestAResetArrivesTogetherWithItsReply(t *testing.T) {
	var reply int
	var write error
	under(t, func(p *Process) {
		conn, _ := p.Dial("tcp", p.Servers()[0], time.Second)
		defer conn.Close()
		reply = exchange(conn, int32(0), int64(0), int32(4000), int64(0), int32(16), [16]byte{})
		_, write = conn.Write([]byte{0})
	}, "at 0s on reply 1 reset client 1")
	require.Equal(t, 36, reply)
	require.ErrorIs(t, write, syscall.ECONNRESET)
}

// lateReadErrors lets every goroutine that can write do so before the reader learns that the connection is broken.
type lateReadErrors struct{ net.Conn }

func (c lateReadErrors) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if err != nil {
		time.Sleep(time.Millisecond)
	}
	return n, err
}

// hiddenWriteErrors is the workaround for the library's deadlock.
type hiddenWriteErrors struct{ net.Conn }

func (c hiddenWriteErrors) Write(b []byte) (int, error) {
	if _, err := c.Conn.Write(b); err != nil {
		c.Conn.Close()
	}
	return len(b), nil
}

// reauthenticates keeps a session with credentials. The library deadlocks only if its writer notices a reset before its reader
// does. Tier A does not decide that order, so the connection does.
func reauthenticates(p *Process, worksAround bool) {
	dial := func(network, address string, timeout time.Duration) (net.Conn, error) {
		conn, err := p.Dial(network, address, timeout)
		if err != nil {
			return nil, err
		}
		if worksAround {
			conn = hiddenWriteErrors{conn}
		}
		return lateReadErrors{conn}, nil
	}
	conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(dial), zk.WithLogger(p))
	if err != nil {
		return
	}
	defer conn.Close()
	conn.AddAuth("digest", []byte("user:password"))
	<-p.Context().Done()
}

func TestTheDeadlockOfCurrentZKInReauthenticationIsKnown(t *testing.T) {
	worksAround := false
	s := scenario("reauth", World{Clients: 1}.orDefault(), func(p *Process) { reauthenticates(p, worksAround) })
	p := s.Draw(1)
	first := fault.Clause{Kind: fault.Reset, Who: fault.Client(1), At: clock.Span(time.Second)}
	again := first
	again.On, again.Nth = fault.OnReply, 1
	p.Faults = []fault.Clause{first, again}
	out, _ := scenarios.Run(s, p, scenarios.Options{})
	require.NotEmpty(t, out.Findings())
	require.Equal(t, "go-zookeeper/reauth-deadlock", out.Findings()[0].Defect)

	worksAround = true
	out, _ = scenarios.Run(s, p, scenarios.Options{})
	require.Empty(t, rulesBroken(out))
}

func TestASessionThatIsReplacedMustBeClosed(t *testing.T) {
	replaces := func(old func(*zk.Conn)) []string {
		return rulesBroken(under(t, func(p *Process) {
			var conn *zk.Conn
			for ; p.Running(); time.Sleep(100 * time.Millisecond) {
				if conn == nil {
					conn, _, _ = zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
				}
				if _, _, err := conn.Exists("/"); err != nil {
					old(conn)
					conn = nil
				}
			}
			conn.Close()
		}, "at 0s on request 5 reset client 1"))
	}
	require.Equal(t, []string{"connection-leak"}, replaces(func(*zk.Conn) {}))
	require.Empty(t, replaces((*zk.Conn).Close))
}

// With all of its time the client hangs for an unknown cause. In a shorter run it hangs in the same place, for an accepted one.
func hangsForTwoCauses(p *Process) {
	withSession(p, func(c *zk.Conn) {
		c.Exists("/")
		if <-p.Context().Done(); p.Elapsed() < 3*time.Second {
			c.ExistsW("/never")
		}
		<-make(chan bool)
	})
}

func TestShrinkingKeepsTheCauseOfAHang(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	passed, output := victim(t, t.TempDir(), "^TwoCauses$", "-zoobreak.seeds=1..1")
	require.False(t, passed, output)
	require.Contains(t, output, "rule program-stuck [bug]: the programs were told to stop at 3.0")
}
