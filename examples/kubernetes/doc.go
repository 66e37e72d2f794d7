// Package kubernetes tests client-go's leader election against an API server that keeps one Lease in memory.
// The tests are built in tier B only.
package kubernetes
