package zootest

import "github.com/zoobreak/zoobreak/history/outcome"

// Expect reverses a hunt, for known bugs in other people's code: the test passes if a run shows a finding that matches the pattern, as in
// Accept, and fails if none does, so that a fix is noticed. Other findings are ignored, except a property's panic. The timeline is in the log (go test -v), and the report
// is where those of failures are. All assertions of a program have one signature. Expect implies FailOnKnownDefects.
func Expect(signature string) Option { return Setting("expect", signature) }

func (h *goTest) expects(f outcome.Finding) bool { return h.test.Expects(f) }
