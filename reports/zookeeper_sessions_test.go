package reports

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
)

func TestTheOwnerOfASessionWithALostHandshakeIsUnknown(t *testing.T) {
	log := &history.Log{Ops: []history.Op{{Client: 0, Session: 7}, {Client: 1, Name: history.Handshake, Status: history.Unknown}}}
	owners := sessionOwners(Owners(log.Ops))
	assert.Equal(t, "probe", owners.name(log, 7))
	assert.Equal(t, "an unknown client", owners.name(log, 8))
}
