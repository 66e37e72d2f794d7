// Package sorting gives the results of the sorts in package slices, and compiles much faster. Each package that calls one of those
// compiles its whole algorithm again for each type of element. These share the one in package sort, which is slower for long lists,
// so the simulator and the checkers of long histories keep package slices.
//
// Owns: Func, Stable, Values, Sorted and Keys; and Nearly, for lists that are almost sorted.
//
// Does not own: any order.
//
// May import: nothing of this module. Every package may import this one.
//
// Start reading at: Func.
package sorting
