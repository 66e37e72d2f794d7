package services

import (
	"fmt"
	"strings"
	"time"
)

const (
	callEvery     = 400 * time.Millisecond
	flushEvery    = time.Second
	invoiceWithin = 5 * time.Second
)

// Meters bills calls. Two gateways record them in batches, as /usage/PERIOD-GATEWAY-NUMBER, and the third process writes invoices.
// The version of /period is the number of the open period, and that of /meters/GATEWAY makes a batch safe to repeat.
func Meters(p Process, m Mistake) {
	in := newInstance(p, m)
	layout := []operation{
		create("/usage", ""), create("/invoices", ""), create("/period", ""),
		create("/meters", ""), create("/meters/a", ""), create("/meters/b", ""),
	}
	if p.Index() == 3 {
		in.serve(layout, (&biller{instance: in}).round)
		return
	}
	g := &gateway{instance: in, meter: "/meters/" + in.name, nextCall: p.Elapsed()}
	g.nextFlush = p.Elapsed() + flushEvery + time.Duration(p.Index())*flushEvery/4
	in.serve(layout, g.round)
}

type gateway struct {
	*instance
	meter               string
	started             bool
	version             int32 // of the meter; once started, only the batch can change it
	calls               int
	nextCall, nextFlush time.Duration
	buffer, batch       []string
	tried               bool // an attempt at the batch has failed, or is in doubt
	abandoned           bool // the last batch went back into the buffer
}

func (g *gateway) round() error {
	if err := g.start(); err != nil {
		return err
	}
	for ; g.nextCall < min(g.p.Elapsed(), loadEnds); g.nextCall += callEvery {
		g.calls++
		g.buffer = append(g.buffer, fmt.Sprint(g.name, g.p.Life(), ".", g.calls))
	}
	done := g.nextCall >= loadEnds && len(g.buffer)+len(g.batch) == 0
	g.p.Eventually("all calls are recorded", done)
	if done || len(g.batch) == 0 && !g.due(g.nextFlush) {
		return nil
	}
	if len(g.batch) == 0 {
		g.batch, g.buffer = g.buffer, nil
		g.nextFlush = g.p.Elapsed() + flushEvery
	}
	defer g.wake()
	return g.flush()
}

// start writes the meter, so that a batch of the previous life that is still on its way is refused.
func (g *gateway) start() error {
	if g.started && !g.abandoned {
		return nil
	}
	if g.abandoned && !g.due(g.nextFlush) {
		return nil
	}
	meter, err := g.get(g.meter)
	if err != nil {
		return err
	}
	if !g.started && !g.makes(startsUnfenced) {
		if err := g.commit(set(g.meter, "", meter.Version)); err != nil {
			return err
		}
		meter.Version++
	}
	g.started, g.abandoned, g.version = true, false, meter.Version
	return nil
}

// flush makes one attempt. All attempts at a batch have the same calls and the same version, so at most one commits.
func (g *gateway) flush() error {
	if g.tried {
		meter, err := g.get(g.meter)
		if err != nil {
			return err
		}
		if meter.Version != g.version {
			g.acknowledge()
			return nil
		}
		if g.makes(readSettlesDoubt) {
			g.buffer, g.batch, g.tried, g.abandoned = append(g.batch, g.buffer...), nil, false, true
			return nil
		}
	}
	period, err := g.get("/period")
	if err != nil {
		return err
	}
	g.tried = true
	path := fmt.Sprint("/usage/", period.Version, "-", g.p.Index(), "-", g.version)
	if err := g.commit(check("/period", period.Version), set(g.meter, "", g.version), create(path, strings.Join(g.batch, " "))); err != nil {
		return err
	}
	g.acknowledge()
	return nil
}

func (g *gateway) acknowledge() {
	for _, call := range g.batch {
		g.p.Within("a recorded call is invoiced", call, invoiceWithin)
	}
	g.batch, g.tried = nil, false
	g.version++
}
