package warnings_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/warnings"
)

func TestEachKindHasOneCompleteRow(t *testing.T) {
	for _, row := range warnings.Rows() {
		found, _ := warnings.Find(row.Kind)
		assert.Equal(t, row, found)
		assert.Regexp(t, `^[A-Z].*[^.]$`, row.Title)
		assert.Regexp(t, `^[A-Z].*\.$`, row.Meaning)
		assert.Regexp(t, `^[A-Z].*\.$`, row.Remedy)
	}
}

func TestAnUnknownKindIsShownAndFailsNothing(t *testing.T) {
	assert.Equal(t, warnings.MayBeBug, warnings.GroupOf(history.DriverDied))
	assert.Equal(t, warnings.Weakens, warnings.GroupOf("of-a-later-release"))
}
