package main

import (
	"errors"
	"path/filepath"

	"github.com/zoobreak/zoobreak/hunt/regression"
)

// framework is the value of --framework. It is empty for a hunt that the user has typed.
type framework string

// frameworkTerms are the words in which the advice of frameworks differs.
var frameworkTerms = map[framework]struct{ accept, expect, servers, thorough, real string }{
	"":       {"let the test accept %q", "the expectation", "$ZOOKEEPER", "add --with thorough", "--real"},
	"junit":  {`add @Accept(value = %q, reason = "why")`, "the @Expect", "me.connectString()", "give the annotation thorough = true", "-Dzoobreak.real"},
	"pytest": {"give the marker accept=%q", "expect from the marker", `os.environ["ZOOKEEPER"]`, "give the marker thorough=True", "--zoobreak-real"},
}

var howToRestartClients = map[framework]string{
	"":       "add --with kills,pauses",
	"junit":  "give the annotation kills = true, pauses = true",
	"pytest": `give the marker faults=["kills", "pauses"]`,
}

func (f framework) advice() regression.Advice {
	terms := frameworkTerms[f]
	return regression.Advice{
		Accept: terms.accept, Expect: terms.expect, Thorough: terms.thorough, LongerHunt: "give the hunt more time",
		Restarts:   howToRestartClients[f],
		Incomplete: "Check the recipe's paths, ACLs and number of clients.",
		Unfired:    "Run more seeds, or keep the program working for longer.",
		Unchecked:  "Use the servers at " + terms.servers + ", and wait for their replies; or declare what the program does (docs/checks.md).",
	}
}

func (f *framework) String() string { return string(*f) }
func (*framework) Type() string     { return "string" }

func (f *framework) Set(name string) error {
	if _, known := frameworkTerms[framework(name)]; !known {
		return errors.New("it must be junit or pytest")
	}
	*f = framework(name)
	return nil
}

// shownPath returns a path as it opens from the directory of --paths-from.
func (f testFlags) shownPath(path string) string {
	if f.pathsFrom == "" || path == "" || filepath.IsAbs(path) {
		return path
	}
	from, err := physicalPath(f.pathsFrom)
	here, err2 := physicalPath(".")
	shown, err3 := filepath.Rel(from, filepath.Join(here, path))
	if errors.Join(err, err2, err3) != nil {
		return filepath.Join(here, path)
	}
	return shown
}

// physicalPath resolves links, because ".." does not lead back through one.
func physicalPath(dir string) (string, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(dir)
}
