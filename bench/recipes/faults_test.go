package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheFaultsOfAllTestsAndVariantsAreAddedUp(t *testing.T) {
	const output = `=== ATTR  TestA/orders zoobreak.pattern_faults {"aged/basic":{"armed":4,"fired":2,"mattered":1},"kills":{"armed":3,"fired":3,"mattered":3}}
=== ATTR  TestA/orders zoobreak.runs 20
=== ATTR  TestB/orders zoobreak.pattern_faults {"aged/holds":{"armed":6,"fired":1,"mattered":0}}
`
	counts := faultCounts{}
	require.NoError(t, counts.addFrom([]byte(output)))
	require.Equal(t, faultCounts{"aged": {Armed: 10, Fired: 3, Mattered: 1}, "kills": {Armed: 3, Fired: 3, Mattered: 3}}, counts)
}
