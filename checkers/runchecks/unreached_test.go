package runchecks

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
)

func TestARoleIsUnconnectedOnlyIfFaultsCannotExplainIt(t *testing.T) {
	roles := map[int]string{1: "teller", 2: "teller", 3: "auditor"}
	dial := func(client int, err string) history.Fact {
		return history.Fact{Kind: history.Dialed, Client: client, Guest: &history.Guest{Error: err}}
	}
	refused, fault := dial(1, "refused"), history.Fact{Kind: history.FaultOn}
	assert.Len(t, UnconnectedRoles([]history.Fact{refused, fault, dial(3, "")}, roles), 1)
	assert.Empty(t, UnconnectedRoles([]history.Fact{refused, fault, dial(2, "")}, roles))
	assert.Empty(t, UnconnectedRoles([]history.Fact{fault, refused}, roles))
}
