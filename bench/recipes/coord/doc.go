// Package coord has seven recipes on go-zookeeper/zk, as an application would write them. Each is correct unless a
// [Mistake] is switched on. Only its tests import zoobreak.
package coord
