package scenarios

import "testing"

func TestRealProcessesGetMemberAddressesAndTTLNodes(t *testing.T) {
	c, err := serverConfig(World{Servers: []string{"10.0.0.1", "10.0.0.2"}, Observers: 1, hasCommands: true, hasTTLNodes: true}, 1)
	if err != nil {
		t.Fatal(err)
	}
	const want = "server.1=10.0.0.1:2888:3888:participant\nserver.2=10.0.0.2:2888:3888:observer\nversion=0"
	if got := c.Ensemble.String(); got != want || !c.ExtendedTypes {
		t.Errorf("TTL nodes: %v; /zookeeper/config:\n%s", c.ExtendedTypes, got)
	}
}
