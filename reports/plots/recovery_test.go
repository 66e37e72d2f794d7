package plots

import (
	"bytes"
	"image/png"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
)

func times(all ...int) outcome.Spread {
	s := outcome.Spread{}
	for _, ms := range all {
		s.Add(ms)
	}
	return s
}

// A curve goes up where something took as long, and ends at all of it.
func TestCurvesGoUpToAll(t *testing.T) {
	require.Equal(t, []Point{{}, {X: 0.008, Y: 0.5}, {X: 0.016, Y: 0.75}, {X: 4.096, Y: 1}}, distribution(times(8, 4096, 8, 16)))
	require.Equal(t, []Point{{}}, distribution(nil))
}

func TestRecoveriesAreDrawnFromTheirNumbers(t *testing.T) {
	draw := func(all ...reports.Recovery) []byte {
		picture, err := recoveries(&reports.Campaign{Recovery: all}, PNG)
		require.NoError(t, err)
		return picture
	}
	crash := reports.Recovery{Cause: "crash", Leader: times(100, 200, 300), Commit: times(400)}
	cut := reports.Recovery{Cause: "cut off <&>\x00", Leader: times(2000, 4000)}
	both := draw(crash, cut)
	picture, err := png.Decode(bytes.NewReader(both))
	require.NoError(t, err)
	require.Equal(t, 1440, picture.Bounds().Dx())
	require.Equal(t, both, draw(crash, cut), "equal numbers give equal bytes")
	require.NotEqual(t, both, draw(crash))
}
