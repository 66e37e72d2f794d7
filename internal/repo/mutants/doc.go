// Mutants measures how well small mechanical mistakes in the source are noticed. By default it mutates the checkers and
// runs their tests. As "mutants blind" it mutates the server, the client and the recipes, and runs zoobreak hunt all.
//
// Owns: the mistakes (mistakes.go), a build that has many at once, each behind a switch (switches.go), which tests get
// to which (suite.go), the blind benchmark (blind*.go), and the survivors of both, each with a model-labelled reason
// (explained.txt, survivors.txt).
//
// Does not own: bugs that were written by design (node/bugs, and the mutants in the tests of checkers/witness).
//
// May import: history/outcome, node/bugswitch, hunt/codecov, internal/lib/self, its own toggle. It starts the go
// command, and changes no file of the tree.
//
// Start reading at: find, then blind.
package main
