package zootest

import (
	"encoding/binary"
	"io"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/guest"
)

func init() {
	victims = append(victims, []testing.InternalTest{
		{Name: "Overlapping", F: func(t *testing.T) {
			Hunt(t, World{Clients: 1, Duration: 3 * time.Second}, func(p *Process) {
				withSession(p, func(c *zk.Conn) {
					if c.Exists("/"); p.Seed().Chance(1, 2) {
						go c.Close() // waits for its reply inside a sync.Once, which the deferred Close then waits for
						time.Sleep(time.Microsecond)
					}
				})
			})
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
	t.Parallel()
	passed, output := victim(t, t.TempDir(), "^Overlapping$", "-test.v=false", "-zoobreak.seeds=1..6")
	require.True(t, passed, output)
	if !guest.Exact {
		require.Regexp(t, `warning: Overlapping: \d of 6 runs could not be finished: .*Close\) waits for a mutex, held by a goroutine that waits \(select\) at .*Close.*Tier B can run this`, output)
	}
}

func TestTheTimelineOfAnAssertionShowsWhatLedToIt(t *testing.T) {
	t.Parallel()
	passed, output := victim(t, t.TempDir(), "^Surprised$", "-zoobreak.seeds=1..1")
	require.False(t, passed, output)
	require.Regexp(t, `(?s)client A is connected in session.*client A logs: authenticated.*client A sends getData /config with a watch.*sets /config to.*`+
		`client A gets the watch event .* /config.*client A sends getData /config: ok.* \d\.\d+s  client A fails an assertion`, output)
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

// exchange sends the fields as one frame, and reads the reply.
func exchange(conn net.Conn, fields ...any) {
	var frame []byte
	for _, f := range fields {
		frame, _ = binary.Append(frame, binary.BigEndian, f)
	}
	conn.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(frame))), frame...))
	var length int32
	binary.Read(conn, binary.BigEndian, &length)
	io.CopyN(io.Discard, conn, int64(length))
}

func TestTwoWritesMayShareAnXid(t *testing.T) {
	out := under(t, createTwiceWithOneXid)
	creates := slices.DeleteFunc(slices.Clone(out.History.Ops), func(op history.Op) bool {
		return op.Client != 1 || op.Name != "create" || op.Xid != 1 || op.Status != history.OK
	})
	require.Len(t, creates, 2)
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
