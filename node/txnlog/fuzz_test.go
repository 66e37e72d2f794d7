package txnlog

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// A directory with any bytes in place of its log or its snapshot is refused as corrupt, or yields a
// prefix of what was written. fsck agrees with the start.
func FuzzLogAndSnapshotFiles(f *testing.F) {
	history := lineageOf(run(1, 1, 5)...)
	m := newMedium()
	_, files, ops, err := Recover(m, Config{})
	require.NoError(f, err)
	m.Submit(0, ops)
	m.Submit(0, files.AcceptedEpoch(1))
	m.Submit(0, files.Append(history.txns[:2]))
	m.Submit(0, files.Snapshot(history.states[2].Freeze()))
	m.Submit(0, files.Append(history.txns[2:4]))
	m.Submit(0, files.Append(history.txns[4:]))
	log, snapshot := files.manifest.newest().name(), snapshotName(history.states[2].Last())
	f.Add(m.names[log].all(), m.names[snapshot].all())
	f.Fuzz(func(t *testing.T, logBytes, snapshotBytes []byte) {
		content := map[string][]byte{}
		for name, file := range m.names {
			content[name] = file.all()
		}
		content[log], content[snapshot] = logBytes, snapshotBytes
		report, err := Check(mediumOf(content))
		require.NoError(t, err)
		img, _, _, err := Recover(mediumOf(content), Config{})
		require.Equal(t, err == nil, report.Starts)
		if err != nil {
			require.ErrorIs(t, err, disk.Corrupt)
			return
		}
		_, isPrefix := history.read(img)
		require.True(t, isPrefix)
	})
}

// Checksums keep the fuzzer above away from the decoders, so this one calls them directly.
func FuzzRecordsAndTrees(f *testing.F) {
	history := lineageOf(run(1, 1, 2)...)
	var e wire.Encoder
	history.txns[0].Encode(&e)
	f.Add(e.Buf)
	f.Add(history.states[2].Snapshot())
	f.Fuzz(func(t *testing.T, b []byte) {
		d := wire.NewDecoder(b)
		if x := tree.DecodeTxn(d); d.Err() == nil {
			var e wire.Encoder
			x.Encode(&e)
			again := wire.NewDecoder(e.Buf)
			require.Equal(t, x.Zxid, tree.DecodeTxn(again).Zxid)
			require.NoError(t, again.Err())
			require.Empty(t, again.Rest())
		}
		if loaded, err := tree.Load(b); err == nil {
			require.NotNil(t, loaded.Node(tree.ConfigPath))
		}
	})
}
