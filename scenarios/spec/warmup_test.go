//go:build linux && (amd64 || arm64)

package spec_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyTheJVMsOfAWorkloadWarmUp(t *testing.T) {
	const java, other = `"exec java Main $PORT"`, `"sleep 1"`
	writes := func(server, workload, moreRoles string) int {
		s, err := readYAML(t, fmt.Sprintf("name: a\nroles: [{name: db, server: true, count: 2, command: %s}%s]\nworkload: %s\n", server, moreRoles, workload))
		require.NoError(t, err)
		return s.Draw(1).Driven.WarmUpWrites
	}
	assert.Equal(t, 50, writes(java, "{kind: set, driver: cat}", ""))
	assert.Zero(t, writes(other, "{kind: set, driver: "+java+"}", ""))
	assert.Zero(t, writes(java, "{kind: queue, driver: cat}", ""))
	assert.Zero(t, writes(java, `{kind: set, commands: {add: "echo $HOST $VALUE", read: "echo $HOST"}}`, ""))
	assert.Zero(t, writes(java, "{kind: set, driver: cat}", ", {name: load, count: 1, command: "+other+"}"))
}
