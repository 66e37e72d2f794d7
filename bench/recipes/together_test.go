package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAnEntryCountsForOneMistake(t *testing.T) {
	assert.Len(t, attribute([]entry{{"a", "b", "c"}}, nil), 1)
	assert.Equal(t, []string{"b", "a"}, attribute([]entry{{"a", "b"}, {"a"}, nil, {"a"}}, nil))
}
