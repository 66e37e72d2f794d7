// Package excuses decides what it means when two clients hold one thing: a lock, a permit, leadership or a shard.
//
// Owns: which holds exclude each other; whether the end of a session or lease excuses an overlap; and how a history
// records shared holders and permits.
//
// Does not own: any rule. checkers applies this to locks and to lost updates, and checkers/programs to leaders.
//
// May import: history, history/outcome and clock; internal/histories/factkind.
//
// Start reading at: Index.Overlaps.
package excuses
