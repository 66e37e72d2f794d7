// Package verdicts is an internal part of zoobreak. Its tests generate users' tests whose truth is known, and check their verdicts.
//
// A puppet is a correct client that can be told to commit misdeeds. Each drawn program is first hunted without any, which
// shows the moments that it reaches. Further hunts put one or two misdeeds at moments of a single run, so that no other run
// can make up for a wrong verdict. A puppet reports what it has really done by opening files, which the real kernel tells the test.
//
// No hunt sets how strict its verdict is, and each has one of three results: a pass, a finding or no verdict.
//
// Half of the new programs have no setting, and so get all the seeds and faults of a default test. The others get one short
// seed, and the faults that they ask for.
//
// Half of the new programs have routine work, which can also fall silent. A silence that only some runs can show happens in every run
// of a longer hunt.
//
// The same front ends run tests with planted passwords, none of which may reach the output.
//
// Owns: the puppets for Go, in one process or in several, the command, pytest and JUnit, their scripts, and the laws that their verdicts must keep.
//
// Does not own: any verdict. It sees only what a user does: the exit code and the output.
//
// May import: nothing.
//
// Start reading at: Script, and then brokenLaw.
package verdicts
