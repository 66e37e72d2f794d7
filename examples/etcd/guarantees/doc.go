// Package guarantees checks a history against the API guarantees that etcd documents.
//
// It defines the operations that a workload records, and assumes that the workload records every write to the cluster,
// that no lease expires, that a revoked lease is not used again, and that watches cover all keys.
package guarantees
