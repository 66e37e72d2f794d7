// Package services has two services on go-zookeeper/zk, written as a user would write them, each with ten switchable mistakes.
// [RunShards] assigns shards to members and rebalances them. [RunOrders] takes orders through a workflow.
//
// Owns: the services, their mistakes, and the properties in their tests.
//
// Does not own: the measurement (bench/recipes).
//
// May import: go-zookeeper/zk and bench/recipes/coord. Only the tests know of zoobreak.
//
// Start reading at: shards_test.go.
package services
