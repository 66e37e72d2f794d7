// Package guarantees checks a history against the API guarantees that etcd documents.
//
// It defines the operations that a workload records. It assumes that the workload records every write to the cluster,
// puts no value twice, and renews no lease.
package guarantees
