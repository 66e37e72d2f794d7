package points

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/sim/host/delays"
)

func TestCodeIsTheUsersByItsPlaceOrItsPackage(t *testing.T) {
	hasClass := func(_, class string) bool { return class == "io.netty.Mine" }
	build := Scope{Directories: []string{"classes"}, HasClass: hasClass, Packages: []string{"org.apache.curator.x"}}
	for _, c := range []struct {
		scope  Scope
		method string
		weight delays.Weight
		own    bool
	}{
		{build, "io.netty.Mine.run", delays.OfUser, true},
		{build, "io.netty.Mine.<clinit>", 0, false},
		{build, "io.netty.Channel.write", 0, false},
		{build, "org.apache.curator.x.discovery.Cache.start", delays.OfUser, true},
		{build, "org.unknown.Library.call", delays.OfRecipe, false},
		{build, "com.codahale.metrics.Histogram.update", 0, false},
		{Scope{}, "com.acme.zookeeper.util.Counter.add", delays.OfUser, false},
		{Scope{}, "org.apache.zookeeper.server.DataTree.createNode", 0, false},
		{Scope{ByNames: true}, "com.acme.zookeeper.util.Counter.add", 0, false},
	} {
		site := frames.Java(c.method, "", 0)
		weight, own := c.scope.weigh(site, true, weightOf(site))
		require.Equal(t, c.weight, weight, c.method)
		require.Equal(t, c.own, own, c.method)
	}
}
