// Package ownfiles writes zoobreak's files and directories, and recognizes them, for two purposes.
//
// zoobreak replaces only what it wrote. Whoever chooses a name in a directory that the user has named calls Check or Replace
// first. A write that fails, as on a full disk, leaves nothing behind.
//
// And real processes do not find zoobreak's files in a listing. A program that lists its directory, as Python does at each start,
// would otherwise run differently as soon as a hunt has saved something there. They are known by their content and not by the
// flags of one command, because a replay must see what the hunt saw.
//
// Owns: the marks on such files and directories, their .gitignore, and how they are replaced.
//
// Does not own: what is in them, or the listing (sim/host/internal/image).
//
// May import: nothing of this project. It is outside the pure zone, because it reads and writes real files.
//
// Start reading at: Check, WriteFile and Is.
package ownfiles
