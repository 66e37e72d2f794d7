package points

import (
	"testing"

	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/sim/host/delays"
)

func TestAnEmbeddedServerHasNoPoints(t *testing.T) {
	for method, want := range map[string]delays.Weight{
		"org.apache.zookeeper.server.DataTree.createNode":                          0,
		"com.codahale.metrics.Histogram.update":                                    0,
		"org.apache.curator.test.TestingServer.start":                              0,
		"org.apache.curator-test.shaded.com.google.common.collect.ImmutableMap.of": 0,
		"org.apache.zookeeper.ClientCnxn.close":                                    delays.OfClient,
		"org.apache.curator.framework.recipes.leader.LeaderLatch.reset":            delays.OfRecipe,
		"com.example.metrics.Reporter.close":                                       delays.OfUser,
	} {
		if got := weightOf(frames.Java(method, "", 0)); got != want {
			t.Errorf("%s has the weight %d, want %d", method, got, want)
		}
	}
}
