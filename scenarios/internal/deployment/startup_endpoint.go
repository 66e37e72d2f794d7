package deployment

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim"
)

// checkerHost is the machine from which ports and URLs are checked. The simulator is the client there, so no program is needed.
const checkerHost = "10.0.2.3"

// endpointHost is a process that an endpoint names.
type endpointHost struct{ name, host string }

func (s *starter) hostsOf(e deploy.Endpoint) (all []endpointHost) {
	r := s.system.Roles[slices.IndexFunc(s.system.Roles, func(r deploy.Role) bool { return r.Name == e.Role })]
	for i, n := range s.d.currentNumbers(r) {
		host := sim.ClientHost(n)
		if r.Server {
			host = sim.ServerHost(n)
		}
		if e.Instance == 0 || e.Instance == i+1 {
			all = append(all, endpointHost{s.d.processName(r.Name, i+1), host})
		}
	}
	return all
}

// awaitEndpoint waits until each process that an endpoint names answers there.
func (s *starter) awaitEndpoint(e deploy.Endpoint) error {
	for _, host := range s.hostsOf(e) {
		if err := s.awaitAnswer(e, host); err != nil {
			return err
		}
	}
	return nil
}

// awaitAnswer repeats the check of one process until it succeeds.
func (s *starter) awaitAnswer(e deploy.Endpoint, at endpointHost) error {
	failure, limits := "", s.startRetries()
	limits.timeout, limits.maxTimeout = s.d.policy().CheckLimit, time.Hour
	ok, err := s.d.retry(limits, func(timeout time.Duration) (attemptResult, error) {
		c := s.checkEndpoint(e, at)
		defer c.end()
		c.deadline = s.d.now().Add(timeout)
		err := s.until(func() bool { return c.poll(s.d.now()) })
		if !c.over || c.timedOut {
			failure = cmp.Or(failure, c.overdue)
			return attemptTimedOut, err
		}
		failure = c.failure
		return succeededIf(failure == ""), err
	})
	if ok || err != nil {
		return err
	}
	return s.neverReady(failure, nil)
}

func describeEndpoint(e deploy.Endpoint, name string) string {
	if e.URL == nil {
		return fmt.Sprintf("port %d of %s", e.Port, name)
	}
	return fmt.Sprintf("http://%s:%d%s", name, e.Port, e.URL.RequestURI())
}

// httpRequest returns nil for a port, where a connection is enough.
func httpRequest(e deploy.Endpoint, name string) []byte {
	if e.URL == nil {
		return nil
	}
	host := e.URL.Host // as it is written, because a server may accept only some names
	if e.URL.Hostname() == "" {
		host = name + host
	}
	request := fmt.Appendf(nil, "GET %s HTTP/1.1\r\nHost: %s\r\nUser-Agent: zoobreak\r\nAccept: */*\r\nConnection: close\r\n", e.URL.RequestURI(), host)
	if user := e.URL.User; user != nil {
		password, _ := user.Password()
		request = fmt.Appendf(request, "Authorization: Basic %s\r\n", base64.StdEncoding.EncodeToString([]byte(user.Username()+":"+password)))
	}
	return append(request, "\r\n"...)
}

// attempt is one connection to an endpoint. It implements simnet.Owner.
type attempt struct {
	host      *simnet.Host
	conn      net.Conn
	request   []byte
	wasReady  bool // so the endpoint is written correctly
	connected bool
	answer    []byte // its first maxAnswer bytes
	ended     bool
	failure   string // completes a sentence about the endpoint; empty if it is ready
}

const maxAnswer = 16 << 10

// finalStatus skips the interim responses, 1xx, that may come first.
var finalStatus = regexp.MustCompile(`(?m)^HTTP/1\.[01] ([2-5]\d\d)\s`)

// NetEvent implements simnet.Owner.
func (a *attempt) NetEvent(ev net.Event) {
	if ev.Conn != a.conn {
		return
	}
	switch ev.Kind {
	case net.Connected:
		a.connected, a.ended = true, a.request == nil
		a.host.Send(a.conn, a.request)
	case net.Received:
		a.answer = append(a.answer, ev.Data[:min(len(ev.Data), maxAnswer-len(a.answer))]...)
		if status := finalStatus.FindSubmatch(a.answer); status != nil && !a.ended {
			a.answered(string(status[1]))
		}
	case net.Closed:
		if !a.ended {
			a.closed()
		}
	}
}

func (a *attempt) answered(status string) {
	a.ended = true
	if status >= "400" {
		a.failure = "answers with status " + status
	}
}

func (a *attempt) closed() {
	a.ended = true
	failure, advice := "refuses connections", " from other hosts; the server must listen on 0.0.0.0, and not on localhost"
	if a.connected {
		failure, advice = "closes the connection without an HTTP answer", "; for another protocol write the port alone"
	}
	a.failure = failure
	if !a.wasReady {
		a.failure += advice
	}
}
