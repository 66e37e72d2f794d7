package zootest

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyACheckOfAResultCountsAsAnAssertion(t *testing.T) {
	n, err := strconv.Atoi("1")
	assert.True(t, hasAssertion(func(*Process) { require.Equal(t, 1, n) }))
	assert.True(t, hasAssertion(func(*Process) {
		if err == nil && n != 1 {
			t.Errorf("it is %d", n)
		}
	}))
	assert.False(t, hasAssertion(func(p *Process) {
		require.NoError(t, err)
		require.Equal(t, nil, err)
		if err != nil && p.Running() {
			t.Fatal("it cannot connect")
		}
		if n > 3 {
			t.Fatal("too many attempts:", err)
		}
	}))
	assert.False(t, hasAssertion(readRoot))
	assert.False(t, hasAssertion(nil))
}
