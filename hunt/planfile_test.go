package hunt_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

func TestALargeFileIsReadOnlyIfItBeginsAsAPlan(t *testing.T) {
	plan := library.All()[0].Draw(1)
	repro := (&hunt.Repro{Version: hunt.ReproVersion, Rule: "a", Plan: plan}).JSON()
	file := filepath.Join(t.TempDir(), "large.json")
	load := func(text []byte, size int64) error {
		require.NoError(t, os.WriteFile(file, text, 0o666))
		require.NoError(t, os.Truncate(file, size))
		_, err := hunt.LoadRepro(file)
		return err
	}
	require.ErrorContains(t, load(repro, 3<<30), "large.json: it has more than 1024 MiB, and is not a plan")
	require.ErrorContains(t, load([]byte(`{"version": 1, "events": [`), 900<<20), "large.json: it has more than 32 MiB")
	padded := append(repro, bytes.Repeat([]byte(" "), 33<<20)...)
	require.NoError(t, load(padded, int64(len(padded))))
	require.NotContains(t, load(plan.JSON(), 33<<20).Error(), "MiB", "a plan alone is parsed too")
}

func TestAPastedPlan(t *testing.T) {
	plan := library.All()[0].Draw(1)
	line, _ := (&hunt.Repro{Version: hunt.ReproVersion, Plan: plan}).Line()
	for _, text := range []string{line, string(bytes.ReplaceAll(plan.JSON(), []byte("  "), []byte("\u00a0 ")))} {
		r, err := hunt.ParseRepro([]byte("```json\n" + text + "\n```\n"))
		require.NoError(t, err)
		require.Equal(t, plan.JSON(), r.Plan.JSON())
	}
}
