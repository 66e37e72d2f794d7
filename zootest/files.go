package zootest

import (
	"fmt"
	"hash/crc32"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"

	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// kept is where plans of failures are kept, for the next run and for version control.
const kept = campaign.KeptDir

// odd are the characters that some file system, or some shell, does not take as they are.
var odd = regexp.MustCompile(`[^\pL\pN/._-]`)

// fileName is a test's name as a file name.
func fileName(test string) string {
	return strings.ReplaceAll(odd.ReplaceAllString(test, "_"), "/", "-")
}

// findingName is what the plan and the report of a finding are called. A hash keeps those of a<b and a>b apart.
func findingName(test string, f campaign.Found) string {
	if odd.MatchString(test) {
		return fmt.Sprintf("%s-%04x-%s", fileName(test), uint16(crc32.ChecksumIEEE([]byte(test))), f.ID())
	}
	return fileName(test) + "-" + f.ID()
}

// namedFor reports whether a file has a name that a plan of the test may have.
func namedFor(file, test string) bool {
	return strings.HasPrefix(fileName(filepath.Base(file)), fileName(test)+"-")
}

// savedPlans returns the plans that are kept for a test, in order. Those of a test whose
// name begins with this one's are not among them; a file that is no plan is: to run it
// says what is wrong.
func savedPlans(test string) (files []string) {
	all, _ := os.ReadDir(kept) // sorted; without the directory there are none
	for _, f := range all {
		if !namedFor(f.Name(), test) || filepath.Ext(f.Name()) != ".json" {
			continue
		}
		file := filepath.Join(kept, f.Name())
		if r, err := campaign.LoadRepro(file); err != nil || r.Plan.Scenario == test {
			files = append(files, file)
		}
	}
	return files
}

// pattern is what -run takes to mean one test, or subtest, and no other.
func pattern(test string) string {
	parts := strings.Split(test, "/")
	for i, part := range parts {
		parts[i] = "^" + regexp.QuoteMeta(part) + "$"
	}
	return strings.Join(parts, "/")
}

// command makes the command line of a worker: this test binary, with this test alone.
func command(test string) func() *exec.Cmd {
	args := append([]string{"-test.run=" + pattern(test), "-test.count=1", "-test.timeout=0"}, forwarded()...)
	return func() *exec.Cmd { return exec.Command(os.Args[0], args...) }
}

// replayCommand is what a person types to run a plan again.
func (h *hunt) replayCommand(file string) string {
	test := "go test"
	if zoobreak := os.Getenv(campaign.CommandEnv); guest.Exact && zoobreak != "" {
		test = zoobreak + " test"
	}
	test += " -run " + shellQuote(pattern(h.t.Name()))
	if file == inlineName {
		return test
	}
	return test + " -zoobreak.plan=" + shellQuote(filepath.ToSlash(file))
}

var shellWord = regexp.MustCompile(`^[\pL\pN/._:-]+$`)

// shellQuote makes a text one argument for a shell.
func shellQuote(text string) string {
	if shellWord.MatchString(text) {
		return text
	}
	return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
}

// thisPackage is the import path of the package under test.
func thisPackage() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return ""
	}
	return strings.TrimSuffix(info.Path, ".test")
}
