package apache

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// The rules that the built-in servers have too.
const (
	durabilityRule = "acked-write-durable"
	agreementRule  = "prefix-agreement"
	livenessRule   = "progress-after-heal"
)

// Checkers returns the checkers of Apache's servers. The first three check the same rules as those of the built-in servers
// with the same names, which need the state of each server after each transaction.
func Checkers(rules engine.Rules) []checkers.Checker {
	agreement := func(e *checkers.Evidence, r *checkers.Result) { checkAgreement(e, r, rules.FewerKnownCauses) }
	all := []checkers.Checker{
		checkerOf(agreementRule, agreement), checkerOf(durabilityRule, checkDurability), checkerOf(livenessRule, checkLiveness),
		checkers.New(LogChecker, logRules(), checkLogs),
	}
	for i, c := range all {
		all[i] = withKnownBugs{c, rules.FewerKnownCauses}
	}
	return all
}

func checkerOf(id string, examine func(*checkers.Evidence, *checkers.Result)) checkers.Checker {
	rules := slices.DeleteFunc(checkers.Rules(), func(r checkers.Rule) bool { return r.ID != id })
	return checkers.New(rules[0].Checker, rules, func(e *checkers.Evidence, r *checkers.Result) {
		r.Threat(rules[0].Threat, len(factsOf(e, func(f *history.Fact) bool { return f.Kind == threats[id] })))
		if gaps := steps(e, unreadable); len(gaps) > 0 && id != livenessRule {
			r.Undecided("the committed order is incomplete: a leader " + gaps[0].Service.Detail)
			return
		}
		if second := steps(e, secondLeader); len(second) > 0 {
			reportSplit(e, r, id, second[0])
			return
		}
		examine(e, r)
	})
}

// reportSplit makes one finding of two leaders in one epoch. Their zxids are ambiguous, so no other rule can be checked.
func reportSplit(e *checkers.Evidence, r *checkers.Result, rule string, second *history.Fact) {
	if rule != agreementRule {
		r.Undecided("an epoch has two leaders")
		return
	}
	evidence, cause := []uint64{second.Seq}, bug("")
	for _, f := range steps(e, activatesEarly) {
		if f.Seq < second.Seq {
			evidence, cause = append(evidence, f.Seq), earlyActivation
		}
	}
	r.Examined(1)
	r.Find(rule, cause.name("two leaders of one epoch"), outcome.Bug, evidence, "at %s server %d %s", second.At, second.Server, second.Service.Detail)
}

// threats has the kind of fact that endangers each rule.
var threats = map[string]history.FactKind{agreementRule: history.Established, durabilityRule: history.Stopped, livenessRule: history.FaultOn}

func factsOf(e *checkers.Evidence, is func(*history.Fact) bool) (all []*history.Fact) {
	for i := range e.Facts {
		if is(&e.Facts[i]) {
			all = append(all, &e.Facts[i])
		}
	}
	return all
}

func steps(e *checkers.Evidence, names ...step) []*history.Fact {
	return factsOf(e, func(f *history.Fact) bool { return isStep(f, names...) })
}

// checkAgreement takes the audits, and the servers' own comparison of their digests with the leader's.
func checkAgreement(e *checkers.Evidence, r *checkers.Result, fewerCauses bool) {
	if _, losses := committed(e); len(losses) > 0 {
		r.Undecided("committed transactions were lost, so there is no one order to agree with")
		return
	}
	r.Examined(len(steps(e, auditAgrees, auditDiffers, readOnlyAgrees, readOnlyDiffers, readOnlyWrites)))
	for _, f := range steps(e, readOnlyWrites) {
		r.Find(agreementRule, "read-only state", outcome.Bug, []uint64{f.Seq}, "at %s server %d %s", f.At, f.Server, f.Service.Detail)
	}
	for _, f := range steps(e, configDiffers) {
		cause, evidence := causeOf(e, latestStep(e, anyServer, f.Seq, forgetsConfig))
		r.Find(agreementRule, cause.name("wrong configuration"), outcome.Bug, append(evidence, f.Seq), "at %s server %d %s", f.At, f.Server, f.Service.Detail)
	}
	differ := steps(e, auditDiffers, readOnlyDiffers)
	for _, f := range differ {
		cause, evidence := causeInLog(e, f.Seq, f.Server, fewerCauses)
		shape := "divergent-state"
		if isStep(f, readOnlyDiffers) && cause == "" {
			shape = "read-only state"
		}
		r.Find(agreementRule, cause.name(shape), outcome.Bug, append(evidence, f.Seq), "at %s server %d %s", f.At, f.Server, f.Service.Detail)
	}
	if len(differ) > 0 {
		return
	}
	for _, server := range serversOf(e) {
		logged := problems(e.Ops, server)
		if i := slices.IndexFunc(logged, func(x entry) bool { return strings.Contains(x.text, "Digests are not matching") }); i >= 0 {
			cause, evidence := causeInLog(e, checkers.Endless, server, fewerCauses)
			r.Find(agreementRule, cause.name("digest mismatch"), outcome.Bug, append(evidence, logged[i].Call),
				"at %s server %d finds that the digest of its tree differs from the leader's: %s", logged[i].CallAt, server, logged[i].text)
		}
	}
}

// checkLiveness leaves a server that keeps exiting to checkExits, which names the cause.
func checkLiveness(e *checkers.Evidence, r *checkers.Result) {
	healed := factsOf(e, func(f *history.Fact) bool { return f.Kind == history.Healed })
	audits, failed := steps(e, auditAgrees, auditDiffers, auditFails), steps(e, auditFails)
	r.Examined(len(audits))
	if len(failed) == 0 || len(healed) == 0 {
		return
	}
	f, shape := failed[0], "a server does not serve"
	if exits := factsOf(e, func(x *history.Fact) bool { return IsExit(x) && x.Seq > healed[0].Seq }); len(exits) > 1 || cannotLoad(e, f.Server) {
		r.Undecided("a server keeps exiting")
		return
	}
	if len(failed) == len(audits) {
		shape = "no server serves"
	}
	cause, evidence := causeOf(e, latestStep(e, f.Server, f.Seq, strandedEarly, strandedAhead, waitsForVoters))
	r.Find(livenessRule, cause.name(shape), outcome.Bug, append(evidence, healed[0].Seq, f.Seq), "all faults ended at %s, but at %s server %d %s", healed[0].At, f.At, f.Server, f.Service.Detail)
}
