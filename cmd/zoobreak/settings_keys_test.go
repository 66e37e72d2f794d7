//go:build linux

package main

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/settings"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

// SampleOf returns a valid value of a setting, other than its default.
func SampleOf(row settings.Row) string {
	byName := map[string]string{"with": "moves", "without": "expire", "strategy": "dense"}
	byForm := map[string]string{"": "true", "time": "17s", "number": "5", "seeds": "5", "date": "2030-01-02"}
	first, _, _ := strings.Cut(row.Form(), "|")
	return cmp.Or(byName[row.Name], byForm[row.Form()], first)
}

func TestSettingsDecideWhatCanBeResumedAndMerged(t *testing.T) {
	t.Setenv(programEnv, "")
	t.Setenv(serversEnv, "")
	t.Cleanup(func() { invoked, read = invocation{}, map[string]described{} })
	pool, err := newPool(1)
	require.NoError(t, err)
	defer pool.Close()
	keys := func(entries ...settings.Entry) (string, *campaign.Result) {
		invoked.Request, read = settings.Request{Entries: entries, Has: settings.Regression}, map[string]described{}
		finish := true
		require.NoError(t, programFlags{clients: 1, finish: &finish}.register([]string{"true"}))
		cfg := campaign.Config{Scenarios: []*scenarios.Scenario{read[programEnv].Scenario}, Pool: pool}
		journal, err := buildOf(cfg)
		require.NoError(t, err)
		return journal, &campaign.Result{Inputs: inputsOfShard(cfg, time.Now())}
	}
	usualJournal, usualShard := keys()
	for _, row := range settings.Rows {
		journal, shard := keys(settings.Entry{Name: row.Name, Value: SampleOf(row), Source: settings.Variable})
		_, err := campaign.Merge(usualShard, shard)
		matters := row.Affects&settings.Runs != 0
		assert.Equal(t, matters, journal != usualJournal, row.Name)
		assert.Equal(t, matters, err != nil, row.Name)
	}
}
