// Package testimage assembles container images for tests, from texts and from this machine's programs, and stands in for Docker.
//
// Owns: nothing that the product uses.
//
// Does not own: reading images (sim/host/container/store).
//
// May import: go-containerregistry, testify.
//
// Start reading at: New.
package testimage
