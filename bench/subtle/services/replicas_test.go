package services

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"github.com/zoobreak/zoobreak/zootest"
)

func TestReplicas(t *testing.T) {
	hunt(t, Replicas,
		zootest.Always("no live replica is dropped", noLiveReplicaIsDropped),
		zootest.Always("only the leader adds replicas", onlyTheLeaderAdds),
		zootest.Always("only the controller begins an epoch", onlyTheControllerBeginsEpochs),
		zootest.Eventually("all brokers are in sync", allAreInSync),
		zootest.Eventually("each broker has one candidate", oneCandidateEach))
}

func isLive(t *zootest.Tree, r replica) bool {
	return int64(t.Get("/brokers/"+r.Broker).Stat().Czxid) == r.Since
}

func noLiveReplicaIsDropped(t *zootest.Tree) error {
	for before, after := range t.Changes("/partitions/*") {
		for _, r := range decode[partition](before.Data()).InSync {
			if isLive(t, r) && !slices.Contains(decode[partition](after.Data()).InSync, r) {
				return fmt.Errorf("%s has lost %s", after.Path(), r.Broker)
			}
		}
	}
	return nil
}

func onlyTheLeaderAdds(t *zootest.Tree) error {
	for before, after := range t.Changes("/partitions/*") {
		was, is := decode[partition](before.Data()), decode[partition](after.Data())
		if author := nameOf(t.Author()); before.Exists() && is.Epoch == was.Epoch && author != was.leader().Broker {
			return fmt.Errorf("%s has written %s, whose leader is %q", author, after.Path(), was.leader().Broker)
		}
	}
	return nil
}

func onlyTheControllerBeginsEpochs(t *zootest.Tree) error {
	byAge := func(a, b zootest.Znode) int { return cmp.Compare(a.Stat().Czxid, b.Stat().Czxid) }
	for before, after := range t.Changes("/partitions/*") {
		if decode[partition](before.Data()).Epoch == decode[partition](after.Data()).Epoch {
			continue
		}
		if candidates := t.Children("/candidates"); len(candidates) == 0 || slices.MinFunc(candidates, byAge).Owner() != t.Author() {
			return fmt.Errorf("%s has written %s, and is not the controller", nameOf(t.Author()), after.Path())
		}
	}
	return nil
}

func allAreInSync(t *zootest.Tree) error {
	for _, path := range partitions {
		inSync := decode[partition](t.Get(path).Data()).InSync
		if len(inSync) != processes || slices.ContainsFunc(inSync, func(r replica) bool { return !isLive(t, r) }) {
			return fmt.Errorf("%s has %v", path, inSync)
		}
	}
	return nil
}

func oneCandidateEach(t *zootest.Tree) error {
	var owners []int
	for _, n := range t.Children("/candidates") {
		owners = append(owners, n.Owner())
	}
	if slices.Sort(owners); !slices.Equal(owners, []int{1, 2, 3}) {
		return fmt.Errorf("the candidates belong to %v", owners)
	}
	return nil
}
