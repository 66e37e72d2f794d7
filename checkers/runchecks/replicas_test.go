package runchecks_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

var roles = map[int]string{1: "a", 2: "a", 3: "b"}

func logOf(facts ...history.Fact) *history.Log {
	log := &history.Log{}
	for _, f := range facts {
		log.Fact(f)
	}
	return log
}

func TestOneLeaderPerTerm(t *testing.T) {
	leads := func(server int, term uint64) history.Fact {
		f := history.Leadership(term)
		f.Server = server
		return f
	}
	for name, c := range map[string]struct {
		log  *history.Log
		want outcome.Verdict
	}{
		"two in one term":  {logOf(leads(1, 2), leads(1, 3), leads(2, 2)), outcome.Fail},
		"one twice":        {logOf(leads(1, 2), leads(1, 2), leads(2, 3)), outcome.Pass},
		"of two roles":     {logOf(leads(1, 2), leads(3, 2)), outcome.Pass},
		"without any term": {logOf(leads(1, 0), leads(2, 0)), outcome.Vacuous},
	} {
		assert.Equal(t, c.want, runchecks.OneLeaderPerTerm(roles).Check(c.log).Verdict, name)
	}
}

func TestStatesAgree(t *testing.T) {
	applied := func(server int, index uint64, hash string) history.Fact {
		return history.Fact{Kind: history.DeclaredApplied, Server: server, Guest: &history.Guest{Index: index, Data: hash}}
	}
	for name, c := range map[string]struct {
		log  *history.Log
		want outcome.Verdict
	}{
		"equal":                   {logOf(applied(1, 7, "x"), applied(1, 8, "y"), applied(2, 7, "x")), outcome.Pass},
		"different":               {logOf(applied(1, 7, "x"), applied(2, 7, "y")), outcome.Fail},
		"different after a crash": {logOf(applied(1, 7, "x"), applied(1, 7, "y")), outcome.Fail},
		"nothing to compare":      {logOf(applied(1, 7, "x"), applied(2, 8, "y"), applied(3, 7, "z")), outcome.Vacuous},
	} {
		assert.Equal(t, c.want, runchecks.StatesAgree(roles).Check(c.log).Verdict, name)
	}
}
