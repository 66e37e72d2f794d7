package fault_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestAStopIsOneLine(t *testing.T) {
	t.Parallel()
	for text, needsControl := range map[string]bool{
		"at 0s on replying [write#1] 1 stop it with reset":                                                                    false,
		"at 1s on reply [renewed:event;exists+watch:/seat=own] of client 2 1 for 2s stop it with pause+reset+expire":          true,
		"at 0s on request [multi(check:/a,delete:/b/*)=refused;delete:/b/*] 2 for 1s stop it with slowlink rival restart":     true,
		"at 0s on request [restarted] 3 for 2s stop it with reset+cut+expire rival expire rivals reset+cut+expire after 1.5s": false,
	} {
		c, err := fault.Parse(text)
		require.NoError(t, err)
		assert.Equal(t, text, c.String())
		assert.Equal(t, needsControl, c.NeedsOwnClient(), text)

		var stored fault.Clause
		b, err := json.Marshal(c)
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(b, &stored))
		assert.Equal(t, c, stored)
	}
}

func TestAWrongStopIsRefused(t *testing.T) {
	t.Parallel()
	for text, why := range map[string]string{
		"at 1s for 1s stop client 1 with cut":                      "needs a step or a class",
		"on request [delete:/a] 1 for 1s stop it":                  "and a part",
		"on request [delete:/a] 1 stop it with cut":                "needs a time",
		"on request [delete:/a] 1 stop it with wipe":               `"wipe" is no part`,
		"on request [delete:/a] 1 stop it with reset rival reset+": `"" is no part`,
		"on request [delete:/a] 1 stop it with reset after 1s":     "faults of the rivals",
		"on reply [delete:/a] 1 for 1s stop it with slowlink":      "need the trigger request",
		"on reply [delete:/a] 1 reset it with expire":              "only a stop has parts",
		"on request [delete:/a=ok] 1 reset it":                     "ends with a result",
		"on request [exists:/a=mine;delete:/a] 1 reset it":         "is no step",
		"on racing [idle;delete:/a] 1 for 1s hold it":              "is no class",
	} {
		_, err := fault.Parse(text)
		assert.ErrorContains(t, err, why, text)
	}
}

func TestAStopShrinksPartByPart(t *testing.T) {
	t.Parallel()
	const trigger = "at 0s on reply [exists:/a=own] 1 "
	c, err := fault.Parse(trigger + "for 2s stop it with cut+expire rivals restart after 1s")
	require.NoError(t, err)
	var simpler []string
	for _, d := range c.Simpler(3) {
		simpler = append(simpler, d.String())
	}
	assert.ElementsMatch(t, []string{
		trigger + "for 2s stop it with cut+expire",
		trigger + "for 2s stop it with cut+expire rival restart after 1s",
		trigger + "for 2s stop it with expire rivals restart after 1s",
		trigger + "for 2s stop it with cut rivals restart after 1s",
		trigger + "for 1s stop it with cut+expire rivals restart after 1s",
	}, simpler)
}
