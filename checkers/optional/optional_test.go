package optional

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// Users have written "checks: all" with this meaning. Do not edit the list: a new optional checker fails only at level 2 of strict.
func TestAllChecksIsFrozen(t *testing.T) {
	const released = "background-crash busy-thread clients herd leaders log-prefix reads-last replicas-agree tokens"
	assert.Equal(t, strings.Fields(released), allChecks)
	assert.True(t, Tokens().InAllChecks())
}
