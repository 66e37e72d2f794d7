// Package defects names the findings that a known defect of kazoo, Curator or go-zookeeper/zk explains.
//
// A name can be accepted, so a wrong one hides the user's own bug. A recognizer therefore starts from the node, grant, wait or
// exception of one finding, and gives no name in doubt. Where a user's own code could send the same traffic, the name stands only
// if a replay with call sites shows the library's recipe: see Confirmed.
//
// Owns: the table of defects, and the recognizers of those that are findings.
//
// Does not own: verdicts, classes and signatures, which a name never changes; the evidence for the defects that are excused
// (checkers/internal/excuses).
//
// May import: history, history/outcome and wire; history/held, frames, factkind and recorded; and history/warnings.
//
// Start reading at: Table, then Name.
package defects
