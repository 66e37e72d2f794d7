// Package services has four services on go-zookeeper/zk, with 18 switchable mistakes of the sort that survives a review.
// [Journal] is a segmented log, [Transfers] moves money in two phases, [Replicas] keeps the in-sync sets of partitions,
// and [Meters] turns usage into invoices.
//
// Owns: the services, their mistakes, and the properties in their tests, which build only in tier B.
//
// Does not own: the measurement (bench/subtle/hunt.py).
//
// May import: go-zookeeper/zk. Only the tests know of zoobreak.
//
// Start reading at: journal_test.go.
package services
