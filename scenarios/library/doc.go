// Package library is every scenario that is built in, by name.
//
// Owns: the list, and how one is found in it.
//
// Does not own: any scenario: those of the service are in scenarios, those of recipes and mistakes in
// scenarios/catalogue, those of lessons in scenarios/course, and that of a service of one's own in scenarios/register.
//
// May import: all of these, and the client library that is hunted (workloads/guest). Whoever tests code of their own
// has no use for it: zootest does not import it.
//
// Start reading at: All.
package library
