package optional_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/checkers/optional"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func grant(client int, lock string, token int64, call, end uint64) history.Op {
	return history.Op{Client: client, Kind: history.Acquire, Name: lock, Token: token, Status: history.OK, Call: call, Return: end}
}

func TestTokens(t *testing.T) {
	first := grant(1, "L", 5, 1, 3)
	for name, c := range map[string]struct {
		second history.Op
		want   outcome.Verdict
	}{
		"higher":                  {grant(2, "L", 6, 4, 5), outcome.Pass},
		"lower":                   {grant(2, "L", 1, 4, 5), outcome.Fail},
		"the same for another":    {grant(2, "L", 5, 4, 5), outcome.Fail},
		"the same for its holder": {grant(1, "L", 5, 4, 5), outcome.Pass},
		"lower, but concurrent":   {grant(2, "L", 4, 2, 5), outcome.Pass},
		"lower, of another lock":  {grant(2, "M", 1, 4, 5), outcome.Pass},
		"none":                    {grant(2, "L", 0, 4, 5), outcome.Pass},
	} {
		check := optional.Tokens().Check(&history.Log{Ops: []history.Op{first, c.second}})
		assert.Equal(t, c.want, check.Verdict, name)
		for _, f := range check.Findings {
			assert.Equal(t, f.Signature, optional.Warning(f).Subject, name)
		}
	}
}
