// Package workload is the general workload of TestEtcd. It draws operations into a plan, carries them out with clientv3,
// and records them for package guarantees.
package workload
