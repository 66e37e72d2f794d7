package deployment

import (
	"fmt"
	"net/netip"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/workloads/driver"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// A command acknowledges a write by exiting with 0, which many clients also do after an error. So its lost writes are compared
// with the replies on the network. Drivers and Go functions are not: the library that hides an error may be what they test.

// unconfirmedWrite is an acknowledged write that no reply is known to confirm.
type unconfirmedWrite struct {
	workload.Written
	evidence   replyEvidence
	unreceived bool
}

func (u unconfirmedWrite) isMistake() bool { return u.unreceived || u.evidence.Denies() }

// checkReplies returns the set-up error of a command that hides errors, if that can explain all losses. If a confirmed write is
// lost too, it gives the others an unknown outcome, so that the finding is about the true loss alone.
func (d *Deployment) checkReplies(losses workload.Losses) *history.SetupError {
	if !d.claims.breakRule(losses, d.log) {
		return nil
	}
	unconfirmed := d.unconfirmedWrites(losses)
	mistakes := slices.DeleteFunc(slices.Clone(unconfirmed), func(u unconfirmedWrite) bool { return !u.isMistake() })
	if len(mistakes) == 0 {
		d.claims.lossConfirmed = len(unconfirmed) < len(losses.Missing)
		return nil
	}
	e := d.hiddenError(mistakes)
	for _, u := range unconfirmed {
		u.Status, u.Result, u.Error = history.Unknown, "", "the command exited with 0, but no reply confirms the write"
		u.Process = d.claims.run.NewProcess() // a process makes no call after one of unknown outcome
	}
	if !d.claims.breakRule(d.claims.run.Losses(d.log.Ops), d.log) {
		return e
	}
	d.claims.lossConfirmed = true
	d.world.Warn(history.Warning{
		Kind: history.ErrorMayBeHidden, Subject: string(e.Kind),
		Message: "a command " + e.Cause + "; such writes count as unknown, and do not explain the finding",
		Remedy:  exitOnErrors,
	})
	return nil
}

const exitOnErrors = "make the command exit with a code other than 0 on every error and timeout, as curl -f and redis-cli -e do"

func (d *Deployment) unconfirmedWrites(losses workload.Losses) (all []unconfirmedWrite) {
	traffic, clients := d.packets.View(d.capturedHosts()), map[int]*clientTraffic{}
	writes := losses.Missing
	if d.claims.run.Kind == workload.Register { // a false acknowledgment breaks linearizability even if no read has missed its value
		writes = slices.Concat(writes, losses.Kept())
	}
	for _, x := range writes {
		if clients[x.Client] == nil {
			clients[x.Client] = trafficOfClient(traffic, netip.MustParseAddr(hostOfClient(x.Client)))
		}
		e := clients[x.Client].Write(x.Value, x.CallAt, x.ReturnAt)
		if e.Verdict != replyConfirmed {
			all = append(all, unconfirmedWrite{x, e, !d.claims.delivered(x)})
		}
	}
	return all
}

var denials = [...]string{
	replyRefused: "the reply was an error",
	replyMissing: "it had got no reply",
	writeUnsent:  "its connection ended before it sent the write",
}

// hiddenError shows the first of the writes that a server has received, or else the first of all.
func (d *Deployment) hiddenError(mistakes []unconfirmedWrite) *history.SetupError {
	i := slices.IndexFunc(mistakes, func(u unconfirmedWrite) bool { return !u.unreceived })
	if i < 0 {
		var writes []workload.Written
		for _, u := range mistakes {
			writes = append(writes, u.Written)
		}
		return d.impossibleAck(writes)
	}
	x := mistakes[i]
	e := &history.SetupError{
		Kind: history.ImpossibleAck, Process: history.ClientName(x.Client), Role: driver.Role,
		Cause:  fmt.Sprintf("reports success for %s at %s, but %s", workload.Describe(x.Op), x.ReturnAt, denials[x.evidence.Verdict]),
		Output: slices.Concat(d.workloadProgram().Transcript(x.Value), x.evidence.Lines()),
	}
	if len(mistakes) > 1 {
		e.Notes = append(e.Notes, fmt.Sprintf("%d writes were acknowledged without a server's confirmation", len(mistakes)))
	}
	e.Notes = append(e.Notes, "the command hides an error; "+exitOnErrors,
		"to test whether a client library hides errors, call it from a driver; the loss is then a finding")
	return e
}
