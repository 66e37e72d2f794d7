package recipes

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/client"
)

// ClockLease is a lock that ends at a time of day, whatever becomes of its holder's session.
//
//	PATH   who has it and until when, "NONCE 1767225600000000000"; empty: nobody; persistent
//
// UNSAFE under clock skew. Guarantee: no two hold it at one moment as long as the clocks of no
// two of its users are further apart than margin. Nothing checks that, and a clock that is
// stepped back or forward breaks it at once (B18). Where more than time is lost by two
// holders, use Lock, or let the resource check the Token, which grows with each holder.
//
// It is for what must survive the end of a session and of the process: "at most one run an
// hour". There is no node to be removed, so nobody else can end it, and there is no Lost: the
// holder looks at Valid before each effect.
//
// Errors: connection losses it survives; a lost answer is resolved by reading who has it
// (E4). A Take that fails gives back what it may have got (E9), at the latest when there is a
// connection again; it fails with ErrHeld, with the error of ctx, with
// client.ErrSessionExpired, or with a refusal by the service.
type ClockLease struct {
	c      client.Client
	path   client.Path
	now    func() time.Time
	margin time.Duration
}

// Lease is a ClockLease, taken.
type Lease struct {
	Token client.Zxid // of the last Take or Renew

	l       *ClockLease
	session client.Session
	nonce   string
	end     time.Time
	version int32
}

// NewClockLease returns the lease that everybody shares who names the same path. Now is the
// time of day, which the users must agree on; margin is how far their clocks may be apart.
func NewClockLease(c client.Client, path client.Path, now func() time.Time, margin time.Duration) *ClockLease {
	if margin < 0 {
		panic(fmt.Sprintf("recipes: clocks cannot be %v apart", margin))
	}
	return &ClockLease{c, path, now, margin}
}

// Take takes the lease until d from now, or returns ErrHeld if another's has not ended.
func (l *ClockLease) Take(ctx context.Context, d time.Duration) (*Lease, error) {
	t := &Lease{l: l, session: l.c.Session(), nonce: l.c.Nonce()}
	for {
		busy, version, err := t.look(ctx)
		switch {
		case err != nil:
			return nil, err
		case busy:
			return nil, ErrHeld
		}
		end := l.now().Add(d)
		err = t.write(ctx, record(t.nonce, end), version)
		switch {
		case err == nil && l.now().Before(end):
			t.end = end
			return t, nil
		case err != nil && !errors.Is(err, client.ErrBadVersion):
			t.giveBack()
			return nil, err
		}
		// Somebody was faster, or the lease was over before we knew that we had it.
	}
}

// Renew makes the lease end d from now. If it returns ErrGrantLost, somebody else has had it.
// On another error it ends at the earlier of the old end and the new one.
func (t *Lease) Renew(ctx context.Context, d time.Duration) error {
	end := t.l.now().Add(d)
	if end.Before(t.end) {
		t.end = end // others may read that, whatever becomes of the answer
	}
	err := t.write(ctx, record(t.nonce, end), t.version)
	switch {
	case err == nil:
		t.end = end
	case errors.Is(err, client.ErrBadVersion):
		return ErrGrantLost
	}
	return err
}

// Valid reports whether the lease has not ended, by our own clock.
func (t *Lease) Valid() bool { return t.l.now().Before(t.end) }

// Release ends the lease now. If it fails, that goes on without the caller, who holds nothing
// any more.
func (t *Lease) Release(ctx context.Context) error {
	t.end = time.Time{}
	err := again(ctx, t.l.c, t.session, func() error { return t.clear(ctx) })
	if err != nil {
		t.giveBack()
	}
	return err
}

// look reports whether another's lease has not ended, and the version that who takes it must
// name. Sync comes first: a lease that was released before the call counts for nothing.
func (t *Lease) look(ctx context.Context) (busy bool, version int32, err error) {
	l := t.l
	err = onNode(ctx, l.c, t.session, l.path, nil, func() error {
		if err := l.c.Sync(ctx, l.path); err != nil {
			return err
		}
		data, stat, err := l.c.Get(ctx, l.path)
		if err != nil {
			return err
		}
		version = stat.Version
		nonce, end, err := l.parse(data)
		busy = nonce != t.nonce && l.now().Before(end.Add(l.margin))
		return err
	})
	return busy, version, err
}

// write replaces the record if it has the version, and finds out whether it did when the
// answer is lost: no other record is the same, as it names us and the time.
func (t *Lease) write(ctx context.Context, data []byte, version int32) error {
	var stat client.Stat
	err := again(ctx, t.l.c, t.session, func() (err error) {
		results, err := t.l.c.Multi(ctx, change(t.l.path, data, version)...)
		switch {
		case errors.Is(err, client.ErrUnknownOutcome):
			stat, err = t.compare(ctx, data, version)
		case err == nil:
			stat = results[len(results)-1].Stat
		}
		return err
	})
	if err == nil {
		t.Token, t.version = stat.Mzxid, stat.Version
	}
	return err
}

// compare returns the Stat of a record that we have written, client.ErrConnectionLoss if it
// was not and still can be, and client.ErrBadVersion if it never can.
func (t *Lease) compare(ctx context.Context, data []byte, version int32) (stat client.Stat, err error) {
	var now []byte
	err = again(ctx, t.l.c, t.session, func() (err error) {
		if err = t.l.c.Sync(ctx, t.l.path); err == nil { // B02
			now, stat, err = t.l.c.Get(ctx, t.l.path)
		}
		return err
	})
	switch {
	case err != nil:
		return stat, err
	case stat.Version == version:
		return stat, client.ErrConnectionLoss
	case string(now) != string(data):
		return stat, client.ErrBadVersion
	}
	return stat, nil
}

// giveBack ends what is ours of the lease, however long that takes.
func (t *Lease) giveBack() { insist(t.l.c, "give back "+string(t.l.path), t.clear) }

// clear empties the record if it names us: a version would not say so, since it starts again
// with a node that is made again (S13). Sync comes first: what we have written may be on its
// way (B02).
func (t *Lease) clear(ctx context.Context) error {
	if err := t.l.c.Sync(ctx, t.l.path); err != nil {
		return err
	}
	data, stat, err := t.l.c.Get(ctx, t.l.path)
	if err != nil {
		return ignore(err, client.ErrNoNode)
	}
	if nonce, _, err := t.l.parse(data); err != nil || nonce != t.nonce {
		return nil
	}
	_, err = t.l.c.Multi(ctx, change(t.l.path, nil, stat.Version)...)
	return ignore(err, client.ErrBadVersion)
}

// record is what the node contains of a lease.
func record(nonce string, end time.Time) []byte {
	return strconv.AppendInt([]byte(nonce+" "), end.UnixNano(), 10)
}

// parse reads a record; that of nobody ended long ago.
func (l *ClockLease) parse(data []byte) (nonce string, end time.Time, err error) {
	if len(data) == 0 {
		return "", time.Time{}, nil
	}
	nonce, digits, _ := strings.Cut(string(data), " ")
	n, err := strconv.ParseInt(digits, 10, 64)
	if err != nil {
		return "", time.Time{}, fmt.Errorf("recipes: %s is no clock lease: %w", l.path, err)
	}
	return nonce, time.Unix(0, n), nil
}
