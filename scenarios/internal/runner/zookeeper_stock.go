package runner

import (
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/server/status"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/wire"
)

// This file warns where the settings of ZooKeeper's servers decide what a program gets. It reads the program's connections,
// so it works for Apache's servers too.

// The limits of a stock server, which has tickTime=2000.
const (
	stockConnections  = 60
	stockLeastSession = 4 * time.Second
)

const setSessionLimits = "give the settings min-session and max-session the limits of your servers"

// compareWithStock must be called before anything else wraps the taps of a guest.
func (w *world) compareWithStock(spec *guest.Spec) {
	decode, host := spec.Decode, spec.Host
	spec.Decode = func(log *history.Log, client int, port net.Port) guest.Tap {
		t := decode(log, client, port)
		if t == nil || port != record.ZooKeeperPort {
			return t
		}
		return &stockTap{Tap: t, w: w, client: client, host: host}
	}
}

// stockTap watches one connection.
type stockTap struct {
	guest.Tap
	w      *world
	client int
	host   *simnet.Host

	sent, got []byte // the first bytes
}

// Where the packets of a handshake have the session timeout, with their lengths before them.
const (
	askedAt   = 16
	grantedAt = 8
)

// Sent implements guest.Tap.
func (t *stockTap) Sent(at clock.Instant, b []byte) {
	ops, had := len(t.w.log.Ops), len(t.sent)
	t.Tap.Sent(at, b)
	t.sent = append(t.sent, b[:min(len(b), askedAt+4-had)]...)
	if !t.w.scenario.Stock.Refusals {
		return
	}
	if had < 4 && len(t.sent) >= 4 {
		t.checkWord(string(t.sent[:4]))
	}
	for i := ops; i < len(t.w.log.Ops); i++ {
		if createsTTLNode(&t.w.log.Ops[i]) {
			t.warnOfStock("extendedTypesEnabled", "creates a TTL node, which a stock server refuses")
		}
	}
}

// Got implements guest.Tap.
func (t *stockTap) Got(at clock.Instant, b []byte) {
	t.Tap.Got(at, b)
	had := len(t.got)
	t.got = append(t.got, b[:min(len(b), grantedAt+4-had)]...)
	if len(t.got) == had || len(t.got) < grantedAt+4 || len(t.sent) < askedAt+4 || status.Known(string(t.sent[:4])) {
		return
	}
	if granted := millisAt(t.got, grantedAt); granted > 0 {
		t.checkTimeout(millisAt(t.sent, askedAt), granted)
	}
	if t.w.scenario.Stock.Refusals && t.w.sim.Net.MostAccepted(t.host, record.ZooKeeperPort) > stockConnections {
		t.warnOfStock("maxClientCnxns", fmt.Sprintf("has more than %d connections to one server, which a stock server refuses", stockConnections))
	}
}

func millisAt(b []byte, offset int) time.Duration {
	return time.Duration(wire.NewDecoder(b[offset:]).Int32()) * time.Millisecond
}

func createsTTLNode(op *history.Op) bool {
	creates := op.Name == wire.OpCreateTTL.String()
	if op.Name == wire.OpMulti.String() {
		parts, _ := op.Parts()
		for i := range parts {
			creates = creates || parts[i].Name == wire.OpCreateTTL.String()
		}
	}
	return creates
}

// checkWord spares isro, which libraries send only to an ensemble with read-only mode. That mode puts it on the whitelist.
func (t *stockTap) checkWord(word string) {
	if status.Known(word) && word != "srvr" && word != "isro" {
		t.warnOfStock("4lw.commands.whitelist="+word, "sends the four-letter word "+word+", which a stock server refuses")
	}
}

func (t *stockTap) checkTimeout(asked, granted time.Duration) {
	switch {
	case asked != granted:
		t.w.warn(history.Warning{
			Kind: warnings.StockServerDiffers, Verbose: true, Subject: fmt.Sprintf("%v for %v", granted, asked),
			Message: fmt.Sprintf("%s asked for a session timeout of %v, and was granted %v", t.w.log.HostName(t.client), asked, granted),
			Remedy:  "a stock server grants 4s to 40s; if yours would grant another timeout than this, " + setSessionLimits,
		})
	case granted < stockLeastSession && t.w.scenario.Stock.ShortSessions:
		t.w.warn(history.Warning{
			Kind: warnings.StockServerDiffers, Subject: "minSessionTimeout", Remedy: setSessionLimits,
			Message: fmt.Sprintf("%s has a session timeout of %v, and a stock server grants at least %v (minSessionTimeout)", t.w.log.HostName(t.client), granted, stockLeastSession),
		})
	}
}

func (t *stockTap) warnOfStock(setting, deed string) {
	t.w.warn(history.Warning{
		Kind: warnings.StockServerDiffers, Subject: setting, Message: t.w.log.HostName(t.client) + " " + deed,
		Remedy: "make sure that the zoo.cfg of your servers allows it: see " + setting,
	})
}
