//go:build linux

package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

func TestSettingsDecideWhatCanBeResumedAndMerged(t *testing.T) {
	t.Setenv(programEnv, "")
	t.Setenv(serversEnv, "")
	t.Cleanup(func() { invoked, read = invocation{}, map[string]described{} })
	pool, err := newPool(1)
	require.NoError(t, err)
	defer pool.Close()
	keys := func(entries ...settings.Entry) (string, *hunt.Result) {
		invoked.Request, read = settings.Request{Entries: entries, Has: settings.Regression}, map[string]described{}
		finish := true
		require.NoError(t, programFlags{clients: 1, finish: &finish}.register([]string{"true"}))
		cfg := hunt.Config{Scenarios: []*scenarios.Scenario{read[programEnv].Scenario}, Pool: pool}
		journal, err := buildOf(cfg)
		require.NoError(t, err)
		return journal, &hunt.Result{Inputs: inputsOfShard(cfg, time.Now())}
	}
	usualJournal, usualShard := keys()
	for _, row := range settings.Rows {
		journal, shard := keys(settings.Entry{Name: row.Name, Value: row.Sample(), Source: settings.Variable})
		_, err := hunt.Merge(usualShard, shard)
		matters := row.Affects&settings.Runs != 0 && row.Needs&settings.GoProgram == 0 // a command ignores that variable
		assert.Equal(t, matters, journal != usualJournal, row.Name)
		assert.Equal(t, matters, err != nil, row.Name)
	}
}
