package runchecks

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestASignatureHasNoIDs(t *testing.T) {
	for message, want := range map[string]string{
		"node 707a6be891788f2f is missing":                 "node # is missing",
		"job D2C4AFA0-E6A4-11F0-BCAD-6B2A74C9B05D is lost": "job # is lost",
		"session 0x1fa has expired":                        "session # has expired",
		"db2 has a bad face, deadbeef":                     "db# has a bad face, deadbeef",
	} {
		assert.Equal(t, want, shapeWithoutIDs(message))
	}
}
