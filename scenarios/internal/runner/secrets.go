package runner

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Secrets are masked in what leaves a run. Programs, the digest and the data that checkers compare have the true values.
// A signature that a mask changes gets aliases, so that it matches the same patterns and stored plans as without the mask.

// unmaskedFields have only zoobreak's own identifiers, which code reads, or have been masked before they were encoded.
var unmaskedFields = []string{
	"Checkout",            // a replay needs its paths as they are
	"Function", "Package", // places in the source
	"Kind", "Status", "Source", "Class", "Rule", "Checker", "Clause", "Fault", "Plan", "Seed", "Digest", "Inputs", "Traffic",
	"Scenario", "Settings", "Signature", "Formerly", "Aliases",
}

// maskMessages masks what programs have said about their failures, before the checkers make signatures of it. A signature
// leaves out the digits of a message, and what remains of a secret could not be recognized afterwards.
// It changes nothing that a copy of the log shares.
func maskMessages(m *secret.Mask, log *history.Log) {
	if m == nil {
		return
	}
	log.Ops = replaced(log.Ops, func(op *history.Op) *history.Op {
		name, message := op.Name, m.Text(op.Error)
		if op.Kind == history.Note {
			name = m.Text(name)
		}
		if name == op.Name && message == op.Error {
			return op
		}
		masked := *op
		masked.Name, masked.Error = name, message
		return &masked
	})
	log.Facts = replaced(log.Facts, func(f *history.Fact) *history.Fact {
		if f.Guest == nil || f.Guest.Failure == nil {
			return f
		}
		masked, guest := *f, *f.Guest
		masked.Guest, guest.Failure = &guest, secret.Without(m, guest.Failure, unmaskedFields...)
		return &masked
	})
	log.End = secret.Without(m, log.End, unmaskedFields...)
}

// replaced copies a slice only if f returns another element for one of its own.
func replaced[T any](all []T, f func(*T) *T) []T {
	result := all
	for i := range all {
		if other := f(&all[i]); other != &all[i] {
			if &result[0] == &all[0] {
				result = slices.Clone(all)
			}
			result[i] = *other
		}
	}
	return result
}

// addAliases judges the history again, without a mask and with the widest one, if a signature may depend on that.
func (w *world) addAliases(out *outcome.Outcome, unmasked *history.Log) {
	widest := w.secrets.Widest()
	given := w.scenario.Secrets.Mask() // that of stored signatures and of patterns, which are masked when they are read
	depends := func(texts ...string) bool {
		return slices.ContainsFunc(texts, func(text string) bool { return secret.IsMasked(text) || widest.Text(text) != text })
	}
	inFinding := func(f outcome.Finding) bool { return depends(f.Signature, f.Message) }
	inWarning := func(x history.Warning) bool { return depends(x.Subject) }
	if widest == nil || !slices.ContainsFunc(out.Findings(), inFinding) && !slices.ContainsFunc(out.Warnings, inWarning) {
		return
	}
	for _, m := range []*secret.Mask{nil, widest} {
		saved, log := *out, *unmasked
		maskMessages(m, &log)
		saved.History = &log
		other := w.service.Recheck(&saved)
		for _, f := range findingsOf(out) {
			for _, same := range append(other.Findings(), *f) {
				if same.Rule != f.Rule || !slices.Equal(same.Evidence, f.Evidence) || !inFinding(*f) {
					continue
				}
				for _, signature := range []string{same.Signature, cmp.Or(same.Formerly, same.Signature)} {
					f.Aliases = withAlias(f.Aliases, f.Signature, m.Text(signature))
					f.Aliases = withAlias(f.Aliases, f.Signature, w.secrets.Mask().Text(signature))
					f.Aliases = withAlias(f.Aliases, f.Signature, given.Text(signature))
				}
			}
		}
		for i := range out.Warnings {
			x := &out.Warnings[i]
			for _, same := range other.Warnings {
				if same.Kind == x.Kind && widest.Text(same.Message) == widest.Text(x.Message) && inWarning(*x) {
					x.Aliases = withAlias(x.Aliases, x.Subject, m.Text(same.Subject))
					x.Aliases = withAlias(x.Aliases, x.Subject, given.Text(same.Subject))
				}
			}
		}
	}
}

// withAlias adds another form of a signature, unless masks make no difference to it.
func withAlias(a recorded.Aliases, signature, other string) recorded.Aliases {
	if other == signature && !secret.IsMasked(signature) {
		return a
	}
	return a.With(signature, other)
}

func findingsOf(out *outcome.Outcome) (all []*outcome.Finding) {
	for _, c := range out.Checks {
		for i := range c.Findings {
			all = append(all, &c.Findings[i])
		}
	}
	for i := range out.Doubts {
		all = append(all, &out.Doubts[i].Finding)
	}
	return all
}

// learnVariables adds the secrets in the variables that programs in this process have set.
func (w *world) learnVariables() {
	if w.bubble != nil {
		w.deployment.LearnVariables(secret.SetSince(w.environment))
	}
}

// testFailed returns the scenario's function of that name, or nil. A program may unset a variable soon after it has failed with it.
func (w *world) testFailed() func() bool {
	failed := w.scenario.GuestChecks.Failed
	if failed == nil {
		return nil
	}
	return func() bool {
		if !failed() {
			return false
		}
		w.learnVariables()
		w.noteMemory(false)
		return true
	}
}

// loginsInSources returns the passwords in the source code that a report quotes, which the run need not have sent.
func loginsInSources(log *history.Log) (all []string) {
	if log.Annotations != nil {
		for _, excerpt := range log.Annotations.Sources {
			all = append(all, secret.LoginsInSource(strings.Join(excerpt.Text, "\n"))...)
		}
	}
	for _, f := range log.Facts {
		if f.Guest != nil && f.Guest.Failure != nil && f.Guest.Failure.Test != nil {
			all = append(all, secret.LoginsInSource(strings.Join(f.Guest.Failure.Test.Report, "\n"))...)
		}
	}
	return all
}

// maskedArguments lets the process that saves a finding mask a login in a command, without being told that login.
func (w *world) maskedArguments() recorded.MaskedArguments {
	var all recorded.MaskedArguments
	for _, role := range sorting.Keys(w.scenario.Arguments) {
		if spans := w.secrets.Mask().Spans(w.scenario.Arguments[role]); spans != nil {
			if all == nil {
				all = recorded.MaskedArguments{}
			}
			all[role] = spans
		}
	}
	return all
}

// maskOutcome returns the outcome, with its history and files, without secrets.
func maskOutcome(ofSignatures, m *secret.Mask, out *outcome.Outcome) *outcome.Outcome {
	if ofSignatures != nil {
		maskSignatures(ofSignatures, out)
	}
	return secret.Without(m, out, unmaskedFields...)
}

// maskSignatures masks the secrets that have reached a signature by another way than a message, such as a znode's path.
func maskSignatures(m *secret.Mask, out *outcome.Outcome) {
	mask := func(rule string, signature *string, aliases *recorded.Aliases) {
		shape := strings.TrimPrefix(*signature, rule)
		if masked := strings.TrimSuffix(*signature, shape) + m.Text(shape); masked != *signature {
			*signature, *aliases = masked, aliases.With(*signature, masked)
		}
	}
	findings := findingsOf(out)
	for _, f := range findings {
		if i := slices.IndexFunc(findings, func(cause *outcome.Finding) bool { return cause.Signature == f.Follows.Signature }); i >= 0 {
			f.Follows.Aliases = findings[i].Aliases
		}
	}
	for _, f := range findings {
		mask(f.Rule, &f.Signature, &f.Aliases)
		mask(f.Rule, &f.Formerly, &f.Aliases)
		mask(f.Follows.Rule, &f.Follows.Signature, &f.Follows.Aliases)
	}
	for i := range out.Warnings {
		x := &out.Warnings[i]
		mask(x.Rule, &x.Subject, &x.Aliases)
	}
	for i := range out.Ledger {
		e := &out.Ledger[i]
		mask(e.Rule, &e.Signature, new(recorded.Aliases))
	}
}
