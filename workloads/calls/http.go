package calls

import (
	"cmp"
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"slices"

	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

func (c *httpCall) start(a *attempt) {
	u, err := c.target(a.variables)
	if err != nil {
		a.fail(errors.Unwrap(err)) // without the URL, which may have a secret
		return
	}
	c.send(a, u)
}

func (c *httpCall) send(a *attempt, u *url.URL) {
	to, err := endpointOf(u)
	if err != nil {
		a.fail(err)
		return
	}
	var reply protocol.HTTPReply
	x := &exchange{unsent: c.encode(u, a.variables, a.run.Lax)}
	x.read = func(data []byte, ended bool) (n int, err error) {
		reply, n, err = protocol.ReadHTTPReply(data, c.method, ended)
		return n, err
	}
	x.then = func() {
		a.answered(fmt.Sprintf("%d %s", reply.Status, reply.Body))
		if reply.Closes || c.closes {
			a.hangUp()
		} else {
			a.keep()
		}
		c.answered(a, u, reply)
	}
	a.connect(to, func() { a.exchange(x) })
}

// answered decides by the status. One that the file does not explain proves nothing: a proxy, or a server that has given up
// waiting for its peers, sends 4xx and 5xx for writes that take effect.
func (c *httpCall) answered(a *attempt, u *url.URL, reply protocol.HTTPReply) {
	switch status := reply.Status; {
	case slices.Contains(c.failed, status):
		a.refused()
	case slices.Contains(c.unknown, status):
		a.fail(a.replyError())
	case slices.Contains(c.absent, status), status == 204 && returnsValues(a.name()):
		a.accept(readResult(a.run.kind, a.name(), node{}))
	case slices.Contains(c.success, status):
		c.succeeded(a, reply)
	case status == 202 && a.run.kind != workload.Jobs && !a.run.Lax: // the claim of jobs is that what was accepted gets done
		c.accepted(a, reply)
	case slices.Contains([]int{301, 302, 303, 307, 308}, status) && reply.Location != "":
		c.redirected(a, u, reply)
	case status == 404 && returnsValues(a.name()) && len(c.absent) == 0 && !c.absentIfMissing:
		// As a mere error, it would hide each read that shows a lost value.
		a.accept(workload.Reply{}, errors.New("check the URL; if 404 means that there is no value, write absent: 404, or else failed: 404"))
	case status/100 != 2:
		a.fail(a.replyError())
	default:
		c.succeeded(a, reply)
	}
}

var errAccepted = errors.New("the reply is 202, which does not promise that the call is executed; if your server does, write success: 202")

func (c *httpCall) accepted(a *attempt, reply protocol.HTTPReply) {
	if a.trusts202() {
		c.succeeded(a, reply)
		return
	}
	a.fail(errAccepted)
}

func (c *httpCall) succeeded(a *attempt, reply protocol.HTTPReply) {
	if reply.Status != 202 && !a.doubted {
		a.run.acceptanceOf(a.name()).confirmed = true
	}
	switch {
	case reply.Status >= 300 && !c.needsBody(a.name()): // its body may well report an error, such as "exists"
		a.finish()
	case reply.Unframed && c.needsBody(a.name()) && a.run.StoppedSince(a.began):
		a.fail(errors.New("the reply may be incomplete: it has no length, and a server has stopped"))
	default:
		c.read(a, reply.Body)
	}
}

// redirected sends the same request to another URL. A server may also answer 302 or 303 to a write that it has executed, to
// name a page with the result. So a write follows 302 only to the same path on another server, and never 303.
func (c *httpCall) redirected(a *attempt, from *url.URL, reply protocol.HTTPReply) {
	to, err := from.Parse(encodeIllegal(reply.Location))
	if err != nil {
		a.fail(fmt.Errorf("the reply is %d, and its Location is not a URL", reply.Status))
		return
	}
	isPlainRead := a.name() == workload.Read && c.method == "GET"
	if !isPlainRead && (reply.Status == 303 || reply.Status == 302 && !a.leadsToPeer(from, to)) {
		err := fmt.Errorf("the reply is %d to %s, which does not say whether the call was executed", reply.Status, excerpt(to.Path))
		if !a.run.Lax { // stored signatures may quote the error
			err = fmt.Errorf("%w; if it was, write success: %d", err, reply.Status)
		}
		a.fail(err)
		return
	}
	if err := a.follow(to.Hostname() != from.Hostname()); err != nil {
		a.fail(err)
		return
	}
	to.User = cmp.Or(to.User, from.User) // every host is one of the system under test
	c.send(a, to)
}

// leadsToPeer reports whether a redirect is taken to name the same resource on another server.
func (a *attempt) leadsToPeer(from, to *url.URL) bool {
	if to.Host == from.Host || to.Path != from.Path {
		return false
	}
	return a.run.Lax || !a.mayBeReplier(to.Hostname()) || a.trusts302()
}

// mayBeReplier reports whether a host may be the server that has just replied. An application's base URL often has the name of
// its role, or one that does not resolve here.
func (a *attempt) mayBeReplier(host string) bool {
	if ip, err := netip.ParseAddr(host); err == nil {
		return host == a.result.Server || ip.IsLoopback()
	}
	addresses := a.host.Names.Lookup(host)
	return socket.IsLocalhost(host) || len(addresses) == 0 || slices.Contains(addresses, a.result.Server)
}
