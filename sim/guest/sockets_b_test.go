//go:build zoobreak_exact

package guest_test

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/guest"
)

func TestHTTP2OverTLSRunsUnchanged(t *testing.T) {
	var got string
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(*guest.Process) {
			s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { io.WriteString(w, r.Proto) }))
			s.EnableHTTP2 = true
			s.StartTLS()
			defer s.Close()
			client := s.Client()
			client.Transport.(*http.Transport).TLSClientConfig.ServerName = "example.com" // the name in its certificate
			if r, err := client.Get(s.URL); assert.NoError(t, err) {
				defer r.Body.Close()
				b, _ := io.ReadAll(r.Body)
				got = string(b)
			}
		})
		w.until(t, 5*second)
	}))
	require.Equal(t, "HTTP/2.0", got)
}

func TestADialerCallsItsControlFunction(t *testing.T) {
	var address string
	var refused error
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(*guest.Process) {
			d := net.Dialer{Control: func(_, to string, _ syscall.RawConn) error {
				address = to
				return os.ErrPermission
			}}
			_, refused = d.Dial("tcp", "zk1:2181")
		})
		w.until(t, second)
	}))
	require.Equal(t, "10.0.0.1:2181", address)
	require.ErrorIs(t, refused, os.ErrPermission)
}

// The checks of clients know a connection only from this record.
func TestADialThroughPackageNetIsRecorded(t *testing.T) {
	var dials []history.Guest
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(*guest.Process) { net.Dial("tcp", "10.0.0.1:2181") })
		w.until(t, second)
		for _, f := range w.log.Facts {
			if f.Kind == history.Dialed {
				dials = append(dials, *f.Guest)
			}
		}
	}))
	require.Len(t, dials, 1)
	require.True(t, dials[0].ZooKeeper)
}

var packageLevel = make(chan struct{})

func TestWaitingOnAPackageLevelChannelLetsTimePass(t *testing.T) {
	var woken []time.Duration
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(p *guest.Process) {
			time.AfterFunc(time.Second, func() { packageLevel <- struct{}{} })
			<-packageLevel
			woken = append(woken, p.Elapsed())
			select {
			case <-packageLevel:
			case <-time.After(time.Second):
			}
			woken = append(woken, p.Elapsed())
		})
		w.until(t, 5*second)
		require.Empty(t, w.ops(history.Note))
	}))
	require.Equal(t, []time.Duration{time.Second, 2 * time.Second}, woken)
}

func TestAWakeUpFromOutsideIsNoted(t *testing.T) {
	waiting, woken := make(chan struct{}), make(chan struct{})
	go func() {
		<-waiting
		packageLevel <- struct{}{}
		close(woken)
	}()
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(*guest.Process) { <-packageLevel })
		w.until(t, second)
		close(waiting)
		<-woken
		w.until(t, 2*second)
		notes := w.ops(history.Note)
		require.Len(t, notes, 1)
		require.Contains(t, notes[0].Name, "outside the simulation woke a guest")
	}))
}
