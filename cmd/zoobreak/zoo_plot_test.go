package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/zoo"
	"github.com/zoobreak/zoobreak/reports/plots"
)

func TestABugThatIsNotFoundHasALineAndNoPoint(t *testing.T) {
	t.Parallel()
	g := byBug(zoo.Results{
		{Bug: "hard", Strategy: search.Portfolio, Budget: time.Minute, Hunts: []zoo.Hunt{{}}},
		{Bug: "mild", Strategy: search.Portfolio, Budget: time.Minute, Hunts: []zoo.Hunt{{Found: true, CPU: time.Second}, {Found: true, CPU: 2 * time.Second}, {}}},
	}, plots.Axis{})
	require.Equal(t, []string{"mild", "hard"}, g.Y.Names)
	require.Equal(t, []plots.Series{{Name: search.Portfolio, Points: []plots.Point{{X: 2, Y: 0.3, Low: 1, High: 60}}}}, g.Series)
}
