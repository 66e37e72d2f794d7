package services

import (
	"errors"
	"fmt"
	"time"

	"github.com/go-zookeeper/zk"
)

const (
	openingBalance = 100
	transferEvery  = 2100 * time.Millisecond
)

var accounts = []string{"/accounts/north", "/accounts/south", "/accounts/west"}

// account has a mark for each transfer that has changed its balance and is not settled. The mark is that change.
type account struct {
	Balance int
	Marks   map[string]int
}

type decision string

const (
	pending   decision = "pending"
	committed decision = "committed"
	aborted   decision = "aborted"
)

// transfer is the data of /transfers/ID. It is pending at version 0, and deleted when both accounts are settled.
type transfer struct {
	From, To string
	Amount   int
	State    decision
}

var errAborted = errors.New("the transfer was aborted")

// Transfers moves money in two phases. An account is never written together with another node, as if each had its own store.
// A teller has the ephemeral node /tellers/ID while it works. Anybody settles a transfer that has no teller.
func Transfers(p Process, m Mistake) {
	layout := []operation{create("/accounts", ""), create("/transfers", ""), create("/tellers", "")}
	for _, path := range accounts {
		layout = append(layout, create(path, encode(account{Balance: openingBalance, Marks: map[string]int{}})))
	}
	t := &teller{instance: newInstance(p, m), next: p.Elapsed() + time.Duration(p.Index())*transferEvery/3}
	t.serve(layout, t.round)
}

type teller struct {
	*instance
	next  time.Duration
	begun int
}

func (t *teller) round() error {
	if t.next < loadEnds && t.due(t.next) {
		t.next = t.p.Elapsed() + transferEvery
		t.wake()
		return t.move()
	}
	open, err := t.children("/transfers")
	if err != nil {
		return err
	}
	read := t.watch
	if t.makes(tellerUnwatched) {
		read = t.get
	}
	for _, id := range open {
		claim, err := read("/tellers/" + id)
		if err == nil && (!claim.exists || t.owns(claim)) {
			err = t.settle(id)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// move makes one transfer. If it fails on the way, the next round aborts it.
func (t *teller) move() error {
	t.begun++
	id := fmt.Sprint(t.p.Index(), "-", t.p.Life(), "-", t.begun)
	from := (t.p.Index() + t.begun) % len(accounts)
	order := transfer{From: accounts[from], To: accounts[(from+1)%len(accounts)], Amount: t.p.Index() + t.begun, State: pending}
	if err := t.commit(create("/transfers/"+id, encode(order)), createWith("/tellers/"+id, "", zk.FlagEphemeral)); err != nil {
		return err
	}
	if err := t.book(id, order.From, -order.Amount); err != nil {
		return err
	}
	if err := t.book(id, order.To, order.Amount); err != nil {
		return err
	}
	order.State = committed
	if err := t.retrying().commit(set("/transfers/"+id, encode(order), 0)); err != nil {
		return err
	}
	return t.settle(id)
}

// book changes a balance once. It reads the account before the state: an abort after that changes the account's version.
func (t *teller) book(id, path string, change int) error {
	for {
		found, err := t.readWhilePending(id, path)
		if err != nil {
			return err
		}
		a := decode[account](found.data)
		if _, booked := a.Marks[id]; booked {
			return nil
		}
		a.Balance += change
		a.Marks[id] = change
		if err := t.retrying().commit(set(path, encode(a), found.Version)); err != zk.ErrBadVersion {
			return err
		}
	}
}

func (t *teller) readWhilePending(id, path string) (found node, err error) {
	if t.makes(checksBeforeAccount) {
		if err := t.checkPending(id); err != nil {
			return node{}, err
		}
		return t.get(path)
	}
	if found, err = t.get(path); err != nil {
		return node{}, err
	}
	return found, t.checkPending(id)
}

func (t *teller) checkPending(id string) error {
	found, err := t.get("/transfers/" + id)
	if err == nil && decode[transfer](found.data).State != pending {
		return errAborted
	}
	return err
}

// settle aborts a transfer unless it is decided, and removes its traces. Several processes may do so at once.
func (t *teller) settle(id string) error {
	path := "/transfers/" + id
	found, err := t.get(path)
	if err != nil || !found.exists {
		return err
	}
	order := decode[transfer](found.data)
	if order.State == pending {
		order.State = aborted
		version := found.Version
		if t.makes(abortsBlindly) {
			version = anyVersion
		}
		if err := t.commit(set(path, encode(order), version)); err != nil {
			return err
		}
	}
	if order.State == committed && t.makes(forgetsRecordFirst) {
		return errors.Join(t.forget(id), t.unmarkBoth(id, order))
	}
	if err := t.unmarkBoth(id, order); err != nil {
		return err
	}
	return t.forget(id)
}

func (t *teller) unmarkBoth(id string, order transfer) error {
	if err := t.unmark(id, order.From, order.State); err != nil {
		return err
	}
	return t.unmark(id, order.To, order.State)
}

// unmark removes a mark, and undoes it after an abort. An abort also writes an account without the mark, to fence the teller.
func (t *teller) unmark(id, path string, state decision) error {
	patient := t.retrying()
	for {
		found, err := patient.get(path)
		if err != nil {
			return err
		}
		a := decode[account](found.data)
		change, marked := a.Marks[id]
		if !marked && state == committed {
			return nil
		}
		if state == aborted {
			a.Balance -= change
		}
		delete(a.Marks, id)
		if err := patient.commit(set(path, encode(a), found.Version)); err != zk.ErrBadVersion {
			return err
		}
	}
}

func (t *teller) forget(id string) error {
	for _, path := range []string{"/transfers/" + id, "/tellers/" + id} {
		if err := ignore(t.retrying().commit(remove(path)), zk.ErrNoNode); err != nil {
			return err
		}
	}
	return nil
}
