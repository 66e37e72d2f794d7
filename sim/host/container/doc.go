// Package container describes a program that runs in a container image: the unpacked image, and what a Compose service or a
// role adds to it. No container engine takes part, and no namespace: the simulated host has another root directory.
//
// Owns: which real file a path of a container names, its users, and the copies of binaries that start the image's own loader.
//
// Does not own: getting and unpacking images (store), reading Compose files (compose), or running programs (sim/host/trap).
//
// May import: internal/lib/secret and sim/host/abi, and no other module, because zootest depends on it.
// It is outside the pure zone, because it reads real files.
//
// Start reading at: Spec, then Root.Resolve.
package container
