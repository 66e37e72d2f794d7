package plots

import (
	"bytes"
	"image/png"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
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
	require.Equal(t, []Point{{}, {X: 0.008, Y: 0.5}, {X: 0.016, Y: 0.75}, {X: 4.096, Y: 1}}, Curve{"", times(8, 4096, 8, 16)}.steps())
	require.Equal(t, []Point{{}}, Curve{"", nil}.steps())
}

func TestShares(t *testing.T) {
	crash, cut := Curve{"crash", times(100, 200, 300)}, Curve{"cut off <&>\x00", times(2000, 4000)}
	both, err := Shares(PNG, Panel{"to a leader", []Curve{crash, cut}}, Panel{"to a commit", []Curve{crash}})
	require.NoError(t, err)
	picture, err := png.Decode(bytes.NewReader(both))
	require.NoError(t, err)
	require.Equal(t, 1440, picture.Bounds().Dx())
	again, err := Shares(PNG, Panel{"to a leader", []Curve{crash, cut}}, Panel{"to a commit", []Curve{crash}})
	require.NoError(t, err)
	require.Equal(t, both, again, "equal numbers give equal bytes")
	other, err := Shares(PNG, Panel{"to a leader", []Curve{crash}}, Panel{"to a commit", []Curve{crash}})
	require.NoError(t, err)
	require.NotEqual(t, both, other)
}
