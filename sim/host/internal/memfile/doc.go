// Package memfile backs the memory mappings of simulated files. A mapping needs a real descriptor, so each
// mapped file gets an anonymous memory file as its fs.Mirror, which the kernel frees when this process ends.
//
// Owns: the memory files of one incarnation.
//
// Does not own: address spaces. Each front end maps the descriptor itself.
//
// May import: sim/host/abi, sim/host/machine/fs. It is outside the pure zone, because it makes system calls.
//
// Start reading at: Set.Map.
package memfile
