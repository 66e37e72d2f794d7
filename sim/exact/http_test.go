//go:build zoobreak_exact

package exact_test

import (
	"context"
	"io"
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
)

func TestEachGuestHasItsOwnDefaultTransport(t *testing.T) {
	t.Setenv("HTTP_PROXY", "http://proxy.invalid:1")
	service := &scenarios.Service{Name: "web", Roles: []scenarios.Role{{Name: "web", Count: 1, Run: func(p *guest.Process) {
		server := &http.Server{Addr: ":80", Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			io.WriteString(w, r.RemoteAddr)
		})}
		context.AfterFunc(p.Context(), func() { server.Close() })
		server.ListenAndServe()
	}}}}
	s := scenarios.Cluster(service, time.Second, 2*time.Second, scenarios.Role{Name: "caller", Count: 2, Run: func(p *guest.Process) {
		time.Sleep(time.Duration(p.Instance()) * 100 * time.Millisecond) // so that the other's connection is idle
		for range 2 {
			r, err := http.Get("http://web/")
			if err != nil {
				panic(err)
			}
			from, _ := io.ReadAll(r.Body)
			r.Body.Close()
			if host, _, _ := net.SplitHostPort(string(from)); host != p.Host() {
				panic("the request came from " + host)
			}
		}
	}}).WithoutFaults()
	for seed := range uint64(2) {
		out, clean := scenarios.Run(s, s.Draw(seed), scenarios.Options{History: true})
		require.Empty(t, out.Findings())
		require.True(t, clean)
		dials := 0
		for _, f := range out.History.Facts {
			if f.Kind == history.Dialed {
				dials++
			}
		}
		require.Equal(t, 2, dials, "each guest reuses its own connection")
	}
}
