package hunt_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios"
)

func TestAReplayTakesTheSavedLinesOnlyWhileItsFilesAreTheSame(t *testing.T) {
	s, out := sulker(time.Second), t.TempDir()
	p, source := sulkingPlan(s), filepath.Join(t.TempDir(), "worker.py")
	require.NoError(t, os.WriteFile(source, []byte("work()"), 0o666))
	run := func(hasSites bool) hunt.Found {
		o, _ := scenarios.Run(s, p, scenarios.Options{History: true})
		o.History.Annotations = &recorded.Annotations{Readable: true, HasSites: hasSites}
		o.History.Inputs, o.Digest = []recorded.Input{{Name: "worker.py", Path: source}}, "same"
		return hunt.Seen(s, p, o, o.Findings()[0])
	}
	saved := run(true)
	require.NoError(t, saved.SaveAs(out, "finding"))
	dir := filepath.Join(out, "finding")
	_, record, err := hunt.LoadPlan(dir)
	require.NoError(t, err)
	takesLines := func(f hunt.Found) bool {
		f.TakeLines(dir, record)
		return f.Outcome.History.Annotations.HasSites
	}
	require.True(t, takesLines(run(false)))

	other := run(false)
	other.Outcome.Digest = "other"
	require.False(t, takesLines(other))

	require.NoError(t, os.WriteFile(source, []byte("# a comment\nwork()"), 0o666))
	require.False(t, takesLines(run(false)))
}
