// Package library is every scenario that is built in, by name.
//
// Owns: the list, how one is found in it, and the scenarios that test the built-in servers and client (zookeeper_*.go).
//
// Does not own: the base scenarios that those vary, such as Servers and Wire (scenarios). Those of recipes and mistakes are in
// scenarios/catalogue, those of lessons in scenarios/course, and that of a service of one's own in scenarios/register.
//
// May import: all of these, and the client library that is hunted (workloads/guest). Whoever tests code of their own
// has no use for it: zootest does not import it.
//
// Start reading at: All.
package library
