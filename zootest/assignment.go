package zootest

import (
	"encoding/json"
	"os"
)

// assignmentEnv carries an assignment, as JSON.
const assignmentEnv = "ZOOBREAK_ASSIGNMENT"

// assignment is what a test tells one of its workers beyond its flags. All fields may be empty.
type assignment struct {
	Client    string // the binary that clients run as processes
	Artifacts string // the directory of go test -artifacts
	InputLog  string // the file for what its runs read
	// LateChecks is the directory for the results of the code after Hunt. Control asks for that code although no run has happened.
	LateChecks string
	Control    bool
	Break      string // the file of a breakpoint
}

// assigned is that of this process. Its paths differ between workers, so no program may inherit the variable.
var assigned = func() (a assignment) {
	defer os.Unsetenv(assignmentEnv)
	_ = json.Unmarshal([]byte(os.Getenv(assignmentEnv)), &a) // only a worker has one
	return a
}()

func (a assignment) variable() string {
	text, _ := json.Marshal(a) // strings always encode
	return assignmentEnv + "=" + string(text)
}
