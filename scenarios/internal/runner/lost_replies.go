package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/zookeeper/lostreply"
	"github.com/zoobreak/zoobreak/scenarios/internal/resolved"
)

// watchesWrites reports whether the run reads the stacks of an existing test from its start, which rules out a snapshot.
func (o Options) watchesWrites(p *resolved.Plan) bool {
	return slices.ContainsFunc(p.Faults, lostreply.IsFault)
}
