package contract_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/contract"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// Each rule fires on the history of a correct run in which one operation has been changed.
func TestEachRuleFires(t *testing.T) {
	s := library.Find("api-client")
	for rule, change := range map[string]func(op *history.Op, cfg *contract.Config) bool{
		contract.Requests: func(op *history.Op, _ *contract.Config) bool {
			return op.Name == "create" && op.Kind == history.Call && op.Status == history.OK && set(&op.Text, "other data")
		},
		contract.Results: func(op *history.Op, _ *contract.Config) bool {
			return op.Name == "create" && op.Kind == history.Call && op.Status == history.OK && set(&op.Zxid, op.Zxid+1)
		},
		contract.Watches: func(op *history.Op, _ *contract.Config) bool {
			return op.Source == history.FromWatch && set(&op.Path, "/other")
		},
		contract.Restores: func(_ *history.Op, cfg *contract.Config) bool { return set(&cfg.Timeout, time.Hour) },
		contract.Sessions: func(op *history.Op, _ *contract.Config) bool {
			return op.Name == "session connected" && set(&op.Name, "session disconnected")
		},
	} {
		t.Run(rule, func(t *testing.T) {
			for seed := range uint64(20) {
				p := s.Draw(seed)
				p.Faults = nil
				out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
				policy, _ := client.ParsePolicy(p.Policy)
				cfg := contract.Config{Policy: policy, Timeout: time.Duration(p.Session), ReadOnly: p.Modes.ReadOnly, Bounds: p.Bounds()}
				require.Empty(t, contract.Checker(cfg).Check(out.History).Findings)
				for i := range out.History.Ops {
					if change(&out.History.Ops[i], &cfg) {
						found := contract.Checker(cfg).Check(out.History).Findings
						require.NotEmpty(t, found)
						require.Equal(t, rule, found[0].Rule, found[0].Message)
						return
					}
				}
			}
			t.Fatal("no run has such an operation")
		})
	}
}

func set[T any](field *T, to T) bool {
	*field = to
	return true
}
