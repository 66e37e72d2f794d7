package spec_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/spec"
)

func TestAnAcceptanceCanHaveAReason(t *testing.T) {
	read := func(keys string) (*scenarios.Scenario, error) {
		file := filepath.Join(t.TempDir(), "app.yaml")
		require.NoError(t, os.WriteFile(file, []byte("roles: [{name: app, command: sleep 9}]\n"+keys), 0o666))
		s, _, err := spec.ReadFile(file)
		return s, err
	}
	s, err := read("accept:\n  - HERD\n  - rule: 'ME-belief: overlap'\n    reason: the store checks tokens\n")
	require.NoError(t, err)
	want := []regression.Acceptance{{Rule: "HERD"}, {Rule: "ME-belief: overlap", Reason: "the store checks tokens"}}
	assert.Equal(t, want, regression.New(regression.HuntCommand, s.Settings, nil).Accepted)

	for _, wrong := range []string{
		"accept: [{rule: HERD}]", "accept: [{reason: harmless}]", "accept: [{rule: HERD, reason: harmless, why: so}]",
		"accept:\n  - ME-belief: overlap", "without: [{rule: kill, reason: slow}]",
	} {
		_, err := read(wrong)
		assert.ErrorContains(t, err, "it must be a text or a number", wrong)
	}
}
