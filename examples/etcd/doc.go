// Package etcd is a ready-made world of three unmodified etcd members on simulated disks and a simulated network.
// Hunt runs your own clientv3 code against them under faults. It needs tier B: run tests with "go tool zoobreak test".
package etcd
