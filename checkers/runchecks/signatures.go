package runchecks

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/logline"
)

// A hunt reports one finding for each signature, so a signature that two failures share hides one of them. The parts that tell
// them apart are only ever appended: a signature without them, as an earlier release stored it, matches as their family.

// Roles has the role of each process, by its number as in history.Op.Client.
type Roles map[int]string

// finer appends the parts that are not empty to a signature.
func finer(signature string, parts ...string) string {
	for _, part := range parts {
		if part != "" {
			signature += outcome.Finer + part
		}
	}
	return signature
}

// part returns the part of a signature that names the role of a process, or "" if it has none.
func (roles Roles) part(process int) string {
	if roles[process] == "" {
		return ""
	}
	return "role " + roles[process]
}

// crashShape narrows the shape of a crash by the role and the error, if the process has a role.
func (roles Roles) crashShape(shape string, f *history.Fact) string {
	role, x := roles.part(f.Client), f.Guest.Failure
	if role == "" {
		return shape
	}
	if x.Code != "" && !strings.Contains(x.Error, x.Code) { // a server words one error in several ways
		return finer(shape, role, "error "+x.Code)
	}
	return finer(shape, role, logline.Shape(strings.TrimPrefix(x.Error, x.Exception)))
}

// NameCauses narrows the signatures of losses and outages by what the history shows of their causes.
func (roles Roles) NameCauses(log *history.Log, checks []outcome.Check) {
	for _, c := range checks {
		for i := range c.Findings {
			switch f := &c.Findings[i]; {
			case isLoss(f):
				roles.nameLoss(log, f)
			case f.Rule == recoversRule.ID:
				f.Signature = finer(f.Signature, roles.outageCause(log, f))
			}
		}
	}
}

// storageError describes the first fatal error of storage that a restarted server has logged, or else the first of any level.
func (roles Roles) storageError(log *history.Log) string {
	if log.End == nil || len(log.End.StorageErrors) == 0 {
		return ""
	}
	all := log.End.StorageErrors
	e := all[max(0, slices.IndexFunc(all, func(e history.StorageError) bool { return e.Fatal }))]
	return roles[history.ServerAsClient(e.Server)] + " logs: " + logline.Shape(e.Message)
}

// crashedForGood names the role of the first server that has not been started again since its last crash, or keeps crashing.
func (roles Roles) crashedForGood(log *history.Log) string {
	var down, crashed, looping []int
	for i := range log.Facts {
		switch f := &log.Facts[i]; {
		case f.Kind == history.Started:
			down = slices.DeleteFunc(down, func(server int) bool { return server == f.Server })
		case f.Kind == factkind.NotReadyAgain && f.Cause == history.Exited && slices.Contains(crashed, f.Server):
			looping = append(looping, f.Server)
		case Tolerated(log, f) || isEarlyExit(log, f):
		case f.Kind == history.ProcessFailed && f.Guest.Failure.Kind == history.Crashed && f.Client < 0 && roles[f.Client] != "":
			down, crashed = append(down, -f.Client), append(crashed, -f.Client)
		}
	}
	down = append(down, looping...)
	if len(down) == 0 {
		return ""
	}
	return roles.part(history.ServerAsClient(slices.Min(down))) + " crashes"
}

// probeError returns the shape of the last error of a probe that was given extra time, and never succeeded. By then the service
// is in a steady state, in which one that hangs differs from one that rejects requests.
func probeError(log *history.Log) string {
	if !slices.ContainsFunc(log.Facts, func(f history.Fact) bool { return f.Kind == history.RecoveryOverdue }) {
		return ""
	}
	for _, op := range slices.Backward(log.Ops) {
		if op.Kind == history.Probe && (op.Status == history.OK || op.Status == history.Fail) {
			return logline.Shape(op.Error)
		}
	}
	return ""
}
