package main

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

const replicas = 2 // the other programs are customers

// replicasAndCustomers is a program for all of them: each looks which host it is on.
func replicasAndCustomers(blind bool) func(p *zootest.Process) {
	return func(p *zootest.Process) {
		for _, host := range p.Hosts()[:replicas] {
			if p.Host() == host {
				run(p.Context(), config{servers: p.Servers(), at: ":80", dial: p.Dial, listen: p.Listen, log: p, blind: blind})
				return
			}
		}
		customer(p)
	}
}

// customer takes tickets, at whichever replica has some.
func customer(p *zootest.Process) {
	web := &http.Client{Transport: &http.Transport{DialContext: p.DialContext}, Timeout: 2 * time.Second}
	defer web.CloseIdleConnections()
	for n := 0; p.Running(); n++ {
		end := p.Begin(history.Op{Kind: "a request", Name: "a ticket"})
		if ticket, err := get(web, "http://"+p.Hosts()[n%replicas]); err == nil {
			end(history.OK, ticket)
		} else {
			end(history.Unknown, "")
		}
		time.Sleep(50 * time.Millisecond)
	}
}

func get(web *http.Client, url string) (string, error) {
	r, err := web.Get(url)
	if err != nil {
		return "", err
	}
	defer r.Body.Close()
	b, err := io.ReadAll(r.Body)
	if err == nil && r.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", r.Status, b)
	}
	return string(b), err
}

// once judges all customers together.
func once() checkers.Checker {
	rule := checkers.Rule{ID: "TICKET-once", Checker: "tickets", Class: outcome.Bug, Threat: "session expired", Quote: "No ticket is handed out twice."}
	return checkers.New("tickets", []checkers.Rule{rule}, func(e *checkers.Evidence, r *checkers.Result) {
		for i := range e.Facts {
			if e.Facts[i].Kind == history.SessionExpired {
				r.Threat(rule.Threat, 1)
			}
		}
		first := map[string]*history.Op{}
		for i := range e.Ops {
			op := &e.Ops[i]
			if op.Kind != "a request" || op.Status != history.OK {
				continue
			}
			r.Examined(1)
			if f := first[op.Text]; f != nil {
				r.Find(rule.ID, "handed out twice", outcome.Bug, []uint64{f.Call, op.Call}, "%s has got ticket %s at %s, and %s has got it, too, at %s",
					checkers.ClientName(f.Client), f.Text, f.ReturnAt, checkers.ClientName(op.Client), op.ReturnAt)
			}
			first[op.Text] = op
		}
	})
}

// forgotten cuts a replica off from ZooKeeper, and not from its customers, for longer than its session lives.
func forgotten(r *rand.Rand) []fault.Clause {
	return []fault.Clause{{
		Kind: fault.Cut, Who: fault.Client(1 + r.IntN(replicas)),
		At: clock.Span(time.Duration(1000+r.IntN(1500)) * time.Millisecond), For: clock.Span(time.Duration(4500+r.IntN(1500)) * time.Millisecond),
	}}
}

func TestNoTicketIsHandedOutTwice(t *testing.T) {
	slowtest.ShortSeeds(t)
	zootest.Hunt(t, zootest.World{Clients: 4}, replicasAndCustomers(false), zootest.Judge(once()), zootest.Faults(forgotten), zootest.Seeds(20))
}

// A leader that was cut off does not know that it was followed by another one. It must look before it writes.
func TestWritingBlindly(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 4}, replicasAndCustomers(true), zootest.Judge(once()), zootest.Faults(forgotten),
		zootest.Expect("TICKET-once: handed out twice"))
}
