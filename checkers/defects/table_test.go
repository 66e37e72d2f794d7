package defects

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history/warnings"
)

func TestEachDefectHasAWorkaroundOrSaysWhyNot(t *testing.T) {
	for _, d := range Table {
		assert.NotEqual(t, d.Workaround == "", d.NoRemedy == "", d.Name)
		if d.Workaround != "" {
			assert.FileExists(t, filepath.Join("../..", d.Example), d.Name)
		}
	}
}

func TestOnlyADefectThatDoesHarmIsAFinding(t *testing.T) {
	for name, fails := range map[string]bool{GoDoubleCreate: true, GoEventLost: true, GoSlowHandshake: false, GoBlockedFlush: false} {
		d, _ := Find(name)
		w := d.Warning("program-stuck", "it waits")
		assert.Equal(t, fails, warnings.Fails(w, false), name)
		assert.True(t, warnings.Fails(w, true), name)
		assert.True(t, warnings.Accepts(name, w), name)
	}
}
