package hunt

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestARepeatedNewLeadIsShrunkFirst(t *testing.T) {
	lead := func(request string, faults int) sample {
		return sample{Found{Plan: &scenarios.Plan{Faults: make([]fault.Clause, faults)}}, traits{suspect: suspect{1, request}}}
	}
	samples := []sample{lead("known", 1), lead("known", 1), lead("known", 1), lead("once", 1), lead("twice", 9), lead("twice", 2), {}}
	known, order := []traits{samples[0].traits}, []int(nil)
	for i := mostNovel(samples, known); i >= 0; i = mostNovel(samples, known) {
		known, order = append(known, samples[i].traits), append(order, i)
	}
	assert.Equal(t, []int{5, 3}, order)
}

func TestAStallDiffersOnlyWithAnotherLeadAndAnotherState(t *testing.T) {
	read, write := suspect{1, "getData /size"}, suspect{2, "create /members/*"}
	shown := []traits{{suspect: read, state: "too few shards"}}
	assert.True(t, traits{suspect: write, state: "a member is missing"}.differs(shown))
	assert.False(t, traits{suspect: write, state: "too few shards"}.differs(shown))
	assert.False(t, traits{suspect: read, state: "a member is missing"}.differs(shown))
	assert.True(t, traits{suspect: suspect{request: "delete /owners/*"}}.differs(shown), "a request that breaks the rule is enough")
}
