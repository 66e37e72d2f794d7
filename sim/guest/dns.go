package guest

import (
	"context"
	stdnet "net"
	"os"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/net"
)

// DNS holds what faults have done to the names and addresses of a world. The zero value is a healthy one, and so is nil.
// The driver changes it, and guests read it.
type DNS struct {
	mu           sync.Mutex
	moves        []move // oldest first
	disturbances []*disturbance
}

// move is a host's change of address. In the simulated network the host keeps its first address.
type move struct {
	host, from, to string
	mattered       *int
}

// disturbance is a fault of one host's lookups.
type disturbance struct {
	host     string
	extra    time.Duration
	fail     bool
	mattered *int
}

// Move implements sim.DNS.
func (d *DNS) Move(host, address string, mattered *int) {
	from := d.addressOf(host)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.moves = append(d.moves, move{host, from, address, mattered})
}

// Disturb implements sim.DNS.
func (d *DNS) Disturb(host string, extra time.Duration, fail bool, mattered *int) (lift func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	x := &disturbance{host, extra, fail, mattered}
	d.disturbances = append(d.disturbances, x)
	return func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.disturbances = slices.DeleteFunc(d.disturbances, func(y *disturbance) bool { return y == x })
	}
}

// addressOf returns the current address of a host.
func (d *DNS) addressOf(host string) string {
	if d == nil {
		return host
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, m := range slices.Backward(d.moves) {
		if m.host == host {
			return m.to
		}
	}
	return host
}

// hostAt returns the host that a dial to an address reaches. Vacated says that its host has moved away.
func (d *DNS) hostAt(address string) (host string, vacated bool) {
	if d == nil {
		return address, false
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, m := range slices.Backward(d.moves) {
		switch address {
		case m.to:
			return m.host, false
		case m.from:
			*m.mattered++
			return "", true
		}
	}
	return address, false
}

// troubleOf returns what happens to a lookup that a host begins now.
func (d *DNS) troubleOf(host string) (extra time.Duration, fail bool) {
	if d == nil {
		return 0, false
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, x := range d.disturbances {
		if x.host == host {
			*x.mattered++
			extra, fail = extra+x.extra, fail || x.fail
		}
	}
	return extra, fail
}

// roundTrip is how long a failed lookup or a refused dial takes, so that a program that retries at once lets time pass.
const roundTrip = 2 * time.Millisecond

// queryDNS waits as long as the lookup of a name takes, and returns its error if a fault makes it fail.
func (p *Process) queryDNS(ctx context.Context, name string) error {
	extra, fail := p.spec.DNS.troubleOf(p.Host())
	if extra == 0 && !fail {
		return nil
	}
	timer := time.NewTimer(max(extra, roundTrip))
	defer timer.Stop()
	select {
	case <-ctx.Done():
		err := ctx.Err()
		return &stdnet.DNSError{UnwrapErr: err, Err: err.Error(), Name: name, IsTimeout: err == context.DeadlineExceeded}
	case <-timer.C:
	}
	if fail {
		return &stdnet.DNSError{Err: "server misbehaving", Name: name, IsTemporary: true}
	}
	return nil
}

// route returns the address in the simulated network that a dial reaches, or its error if the host has moved away.
func (p *Process) route(address string, port net.Port) (net.Addr, error) {
	host, vacated := p.spec.DNS.hostAt(address)
	if vacated {
		time.Sleep(roundTrip)
		return "", os.NewSyscallError("connect", syscall.ECONNREFUSED)
	}
	if !p.knows(host) {
		return "", errNoHost(string(net.MakeAddr(address, port)))
	}
	return net.MakeAddr(host, port), nil
}
