//go:build linux && (amd64 || arm64)

package tape

import "github.com/zoobreak/zoobreak/sim/host/trap/internal/child"

// Forecasts are not on the tape: package child replays the calls that they have answered, so a tape is the same without them.

// Forecast is child.Thread.Forecast, and nil while a tape is played.
func (t *Thread) Forecast() *child.Forecast {
	if t.real == nil || t.session.is(playing) || t.session.is(failed) {
		return nil
	}
	return t.real.Forecast()
}

// IsAhead is child.Thread.IsAhead.
func (t *Thread) IsAhead() bool { return t.real != nil && t.real.IsAhead() }
