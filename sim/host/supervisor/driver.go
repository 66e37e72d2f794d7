package supervisor

import "github.com/zoobreak/zoobreak/clock"

// Driver connects a Supervisor to a world.
type Driver struct {
	*Supervisor
	Now func() clock.Instant
	// Restarts executes ScheduleRestart, Restart and Release. Checks executes all other effects but Rule.
	Restarts, Checks func(Effect)
}

// Send steps the supervisor, and executes the effects. If the event is Exited, it returns the ruling.
func (d *Driver) Send(e Event) (r Ruling) {
	for _, effect := range d.Step(d.Now(), e) {
		switch effect.Kind {
		case Rule:
			r = effect.Ruling
		case ScheduleRestart, Restart, Release:
			d.Restarts(effect)
		default:
			d.Checks(effect)
		}
	}
	return r
}
