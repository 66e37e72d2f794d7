// Package classlist chooses the classes of the one class-data archive that all JUnit tests of a module share.
//
// An archive changes what a seed does, so its content must not depend on which test ran first, or on the module's own classes.
// The list therefore comes from no run. It is a function of the JDK, the jars, and the recorded lists in this package.
// Stored plans depend on that function, so a change to it needs an engine rule.
//
// Owns: that choice, the classes that a restart loads before its snapshot, and reading the constants of class files.
//
// Does not own: which commands share an archive, or dumping it (sim/host/trap/program).
//
// May import: only the standard library.
//
// Start reading at: Of, then OfSpringBoot.
package classlist
