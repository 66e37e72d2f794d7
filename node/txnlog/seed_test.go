package txnlog

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

type fixedSeed []byte

func (s fixedSeed) Tree() (*tree.Tree, error) { return tree.Load(s) }

func TestSeedingSurvivesACrashAtEveryStep(t *testing.T) {
	t.Parallel()
	want := lineageOf(run(7, 1, 3)...).states[3]
	cfg := Config{Seed: fixedSeed(want.Snapshot())}
	_, _, ops, err := Recover(newMedium(), cfg)
	require.NoError(t, err)
	for done := range len(ops) + 1 {
		m := newMedium()
		m.Submit(0, ops[:done])
		m.images(func(crashed *medium) {
			again := startAs(t, cfg, crashed.copy())
			img := start(t, again.m).img // the seed is not needed any more
			require.NoError(t, img.Believe())
			require.Equal(t, want.Digest(), img.Tree.Digest())
			require.Equal(t, wire.Epoch(7), img.CurrentEpoch)
		})
	}
}

func TestASeedNeverReplacesData(t *testing.T) {
	t.Parallel()
	history := lineageOf(run(1, 1, 2)...)
	cfg := Config{Seed: fixedSeed(history.states[1].Snapshot())}
	s := start(t, newMedium())
	s.do(s.files.Append(history.txns))
	img := startAs(t, cfg, s.m).img
	require.False(t, img.Seeded)
	require.Len(t, img.Log, 2)

	delete(s.m.names, manifestFile)
	_, _, _, err := Recover(s.m, cfg)
	require.ErrorContains(t, err, "manifest is corrupt: it is missing")
}
