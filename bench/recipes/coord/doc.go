// Package coord has eleven recipes on go-zookeeper/zk, as an application would write them. Each is correct unless a
// [Mistake] is switched on. Only its tests import zoobreak.
//
// Owns: the recipes, their mistakes and their tests.
//
// Does not own: the measurement (bench/recipes).
//
// May import: go-zookeeper/zk.
//
// Start reading at: recipes_test.go.
package coord
