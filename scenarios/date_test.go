package scenarios_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

func TestGuestsStartOnThePlansDate(t *testing.T) {
	var today string
	s := scenarios.Guests("date", 1, 1, time.Second, time.Second, func(*guest.Process, []workloads.Op) {
		today = time.Now().UTC().Format(time.DateTime)
	}).WithoutFaults()
	dateOf := func(p *scenarios.Plan) string {
		saved, err := scenarios.ParsePlan(p.JSON())
		require.NoError(t, err)
		scenarios.Run(s, saved, scenarios.Options{})
		return today
	}
	p := s.Draw(1)
	require.Equal(t, "2026-01-01 00:00:00", dateOf(p))

	s.Settings.Date = time.Date(2031, 5, 6, 9, 0, 0, 0, time.FixedZone("", 2*3600))
	require.Equal(t, "2031-05-06 07:00:00", dateOf(s.Draw(1)))
	require.Equal(t, "2026-01-01 00:00:00", dateOf(p), "a saved plan keeps its date")

	p.Date = time.Time{}
	require.Equal(t, "2000-01-01 00:00:00", dateOf(p), "a plan from before there were dates")

	p.Date = time.Date(1999, 12, 31, 0, 0, 0, 0, time.UTC)
	require.EqualError(t, p.Validate(), "date is 1999-12-31T00:00:00Z; it must be 2000-01-01 to 2100-01-01")
	require.NotContains(t, string(scenarios.Servers().Draw(1).JSON()), `"date"`)
}
