package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/host/container"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/scenarios/internal/resolved"
)

// Any role may learn a secret from another, so one mask covers the whole run. It is applied to what leaves the run.
// Programs, the digest and the data that checkers compare have the true values.

// secretMask returns nil if no program of the scenario gets a secret.
func secretMask(s *resolved.Scenario) *secret.Mask {
	if !s.Kinds.HasRealProcesses() {
		return nil
	}
	var values []secret.Value
	public := []string{s.Name}
	add := func(role string, env []string, containers container.Group) {
		public = append(public, role)
		values = append(values, secret.FromEnvironment(env)...)
		for _, c := range containers {
			public = append(public, c.Name)
			values = append(values, c.Secrets...)
		}
	}
	for _, p := range slices.Concat(s.Servers, s.Clients, []resolved.Process{{Role: s.Probe}}) {
		if p.Command != nil {
			add(resolved.HostName(p.Name, p.Instance), p.Command.Env, p.Command.Containers)
		}
	}
	if s.System != nil {
		add("setup", s.System.Env, s.System.Tools)
		for _, r := range s.System.Roles {
			if r.Task != nil {
				add(r.Name, r.Task.Env, r.Containers)
			}
		}
	}
	return secret.NewMask(values, public)
}

// unmaskedFields have only zoobreak's own identifiers, which code reads, or have been masked before they were encoded.
var unmaskedFields = []string{
	"Checkout", // a replay needs its paths as they are
	"Kind", "Status", "Source", "Class", "Rule", "Checker", "Clause", "Fault", "Plan", "Seed", "Digest", "Inputs", "Traffic",
}

// maskMessages masks what programs have said about their failures, before the checkers make signatures of it. A signature
// leaves out the digits of a message, and what remains of a secret could not be recognized afterwards.
func (w *world) maskMessages(log *history.Log) {
	if w.secrets == nil || w.plan.Rules.SecretsInSignatures {
		return
	}
	for i := range log.Ops {
		op := &log.Ops[i]
		op.Error = w.secrets.Text(op.Error)
		if op.Kind == history.Note {
			op.Name = w.secrets.Text(op.Name)
		}
	}
	for _, f := range log.Facts {
		if f.Guest != nil {
			f.Guest.Failure = secret.Without(w.secrets, f.Guest.Failure, unmaskedFields...)
		}
	}
	log.End = secret.Without(w.secrets, log.End, unmaskedFields...)
}

// maskOutcome returns the outcome, with its history and files, without secrets.
func (w *world) maskOutcome(out *outcome.Outcome) *outcome.Outcome {
	except := unmaskedFields
	if w.secrets != nil && w.plan.Rules.SecretsInSignatures {
		except = append(slices.Clip(except), "Signature")
	}
	return secret.Without(w.secrets, out, except...)
}
