package main

import (
	"bytes"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
)

// replayInMaven runs a plan from its JUnit test. Maven keeps the user's environment, whose repository has zoobreak's library.
func (r replayer) replayInMaven(p plan, e example) error {
	args := []string{"-B", "-Dzoobreak.binary=" + r.binary, "-Dzoobreak.plan=" + filepath.Join(r.examples, p.file)}
	if !e.neighbors {
		args = append(args, "-Dzoobreak.no-neighbors")
	}
	for _, arg := range strings.Fields(e.maven) {
		args = append(args, strings.ReplaceAll(arg, "RELEASE", filepath.Join(r.releases, e.release)))
	}
	c := exec.Command("mvn", args...)
	c.Dir = filepath.Join(r.examples, e.dir)
	out, failure := c.CombinedOutput()
	if !mavenShows(out, failure == nil, p.Signature, e.expects) {
		return fmt.Errorf("mvn does not show %q:\n%s", p.Signature, out)
	}
	return nil
}

// mavenShows reports whether a test has met its expectation, or else failed with the rule of the signature.
// A build prints no signature, so another finding of the same rule counts too.
func mavenShows(printed []byte, passed bool, signature string, expects bool) bool {
	if expects {
		return passed && bytes.Contains(printed, []byte("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"))
	}
	rule, _, _ := strings.Cut(signature, ":")
	return !passed && bytes.Contains(printed, []byte("rule "+rule+" ["))
}
