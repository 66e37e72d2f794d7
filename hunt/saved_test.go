package hunt

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// A plan whose checksum differs counts as edited, and gets no timing variants. So a new field of Plan must
// leave the encoding of older plans as it is.
func TestPlansOfEarlierEnginesDoNotCountAsEdited(t *testing.T) {
	files, err := filepath.Glob("../examples/*/testdata/zoobreak/Test*.json")
	require.NoError(t, err)
	if len(files) == 0 {
		t.Skip("the examples are not part of a downloaded module")
	}
	for _, file := range files {
		r, err := LoadRepro(file)
		require.NoError(t, err)
		require.False(t, Edited(r.Plan, r.record().PlanSum), file)
	}
}
