package scenarios

// UserTest is a go test in another module that defines a scenario. The scenario's name is that of the test.
type UserTest struct {
	Package string // its import path; empty if the saved plan does not record it
}
