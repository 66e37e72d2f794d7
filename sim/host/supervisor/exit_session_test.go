package supervisor

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALostSessionExplainsOnlyADeliberateExit(t *testing.T) {
	const abort, segv = 6, 11
	for name, c := range map[string]struct {
		exit      Exit
		class     Class
		tolerated bool
	}{
		"an error":                     {Exit{Code: 1, SessionLost: true}, Crash, true},
		"an abort":                     {Exit{Signal: abort, SessionLost: true}, Crash, true},
		"a segmentation fault":         {Exit{Signal: segv, SessionLost: true}, Crash, false},
		"an error with its session":    {Exit{Code: 1, Disconnected: true}, Crash, false},
		"0 after a broken connection":  {Exit{Disconnected: true}, Cycle, false},
		"0 without any trouble at all": {Exit{}, Return, false},
	} {
		r := New(NewPolicy(0, false)).classify(new(server), c.exit)
		assert.Equal(t, c.class, r.Class, name)
		assert.Equal(t, c.tolerated, r.ByPolicy && IsLostSession(r.Away), name)
	}
}
