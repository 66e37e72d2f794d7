package deploy

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/sim/host/container"
)

func TestWhichRolesSurge(t *testing.T) {
	for name, c := range map[string]struct {
		Surge
		isDialed, hasPrevious, byDefault, onRequest bool
	}{
		"a worker":                   {byDefault: true, onRequest: true},
		"a server":                   {isDialed: true, onRequest: true},
		"a numbered worker":          {Surge: Surge{IsNumbered: true}, onRequest: true},
		"a worker with a disk":       {Surge: Surge{HasState: true}, onRequest: true},
		"a store":                    {Surge: Surge{HasState: true}, isDialed: true},
		"a store that is upgraded":   {Surge: Surge{HasState: true}, isDialed: true, hasPrevious: true, onRequest: true},
		"a disk with initial files":  {Surge: Surge{HasState: true, HasInitialData: true}},
		"a service":                  {Surge: Surge{IsService: true}, onRequest: true},
		"a service that stops first": {Surge: Surge{IsService: true, Order: container.StopFirst}},
		"a service that starts first": {
			Surge: Surge{IsService: true, Order: container.StartFirst, HasState: true}, isDialed: true, byDefault: true, onRequest: true,
		},
	} {
		assert.Equal(t, c.byDefault, c.ByDefault(c.isDialed), name)
		assert.Equal(t, c.onRequest, c.OnRequest(c.isDialed, c.hasPrevious), name)
	}
}
