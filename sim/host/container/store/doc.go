// Package store finds container images, and keeps them unpacked in the user's cache directory.
//
// The cache has a directory for each image, named by its digest, and in "names" a small file for each name or archive that
// has led to one. A directory appears by one rename, after every layer has matched its digest.
//
// Owns: the sources of images and their order, the only network traffic of a hunt, and the limits of an image.
//
// Does not own: what a container makes of an image (sim/host/container).
//
// May import: sim/host/container, internal/lib/filelock, go-containerregistry. It is outside the pure zone, and zootest must not import it.
//
// Start reading at: Store.Open, then unpacker.apply.
package store
