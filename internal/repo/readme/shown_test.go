package readme

import (
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// runBy names, for each page, the test that runs the commands with a prefix.
var runBy = map[string][]struct{ prefix, test string }{
	"README.md": {
		{"make bin/zoobreak && bin/zoobreak hunt naive", "TestTheFirstCommandOfTheREADME"}, {"make test", "TestCIRunsTheTestCommandOfTheREADME"},
		{"go mod", "TestAddingZoobreakFromAClone"}, {"go test", "TestGoTestOfALock"},
		{"pip install ./", "TestPytestRunsTheREADME"}, {"pytest", "TestPytestRunsTheREADME"},
		{"go install", "TestAddingZoobreakFromAClone"}, {"cd examples/deploy", "TestTheServiceOfTheREADME"}, {"zoobreak hunt", "TestTheServiceOfTheREADME"},
	},
	"docs/apache.md":    {{"zoobreak hunt", "TestTheCommandsOfTheApachePage"}, {"zoobreak replay", "TestTheCommandsOfTheApachePage"}},
	"docs/ci/README.md": {{"zoobreak replay zb1:", "TestReplayingALineOfALog"}},
	"docs/debugging.md": {
		{"zoobreak run --no-faults -- python3", "TestFromAProgramToAFinding"}, {"zoobreak replay FINDING --at", "TestFromAProgramToAFinding"},
		{"go test", "TestTheGoCommandsOfTheDebuggingPage"}, {"eval", "TestTheGoCommandsOfTheDebuggingPage"},
		{"go install github.com/go-delve", "TestTheGoCommandsOfTheDebuggingPage"}, {"dlv test", "TestTheGoCommandsOfTheDebuggingPage"},
	},
	"docs/go-recipes.md":          {{"go test", "TestTheMistakesOfTheRecipesPage"}, {"MISTAKE=", "TestTheMistakesOfTheRecipesPage"}},
	"docs/go-servers.md":          {{"go test", "TestAddingZoobreakFromAClone"}},
	"docs/tutorial.md":            {{"go mod", "TestAddingZoobreakFromAClone"}, {"go test", "TestTheTutorial"}},
	"docs/reference/histories.md": {{"zoobreak check", "TestTheCheckOfTheHistoriesPage"}},
	"docs/hunting.md":             {{"zoobreak hunt", "TestTheFirstHunt"}},
	"docs/install.md": {
		{"go install", "TestAddingZoobreakFromAClone"}, {"zoobreak version", "TestEachPackageHuntsWithoutGo"}, {"zoobreak hunt", "TestEachPackageHuntsWithoutGo"},
		{"go get", "TestInstalling"}, {"pip install ./", "TestPipInstallsFromTheClone"},
	},
	"docs/keeping-a-test.md": {
		{"zoobreak hunt", "TestKeepingATestWithoutAFramework"},
		{"pytest", "TestKeepingATestWithPytest"}, {"node --test", "TestKeepingATestWithNode"},
	},
	"docs/programs.md":                  {{"zoobreak run", "TestFromAProgramToAFinding"}, {"zoobreak hunt", "TestFromAProgramToAFinding"}, {"zoobreak replay", "TestFromAProgramToAFinding"}},
	"docs/reference/built-in-client.md": {{"zoobreak hunt", "TestTheHuntsOfTheRecipesPage"}},
	"docs/reference/server.md":          {{"zoobreak serve", "TestTheServersOfTheServePage"}},
	"docs/compose.md":                   {{"zoobreak", "TestFromAComposeFileToAFinding"}},
	"docs/systems.md":                   {{"zoobreak hunt counter", "TestASystemWithItsOwnClients"}, {"zoobreak", "TestASystemOfPrograms"}},
	"docs/reference/test-server.md":     {{"zoobreak serve", "TestOtherLanguages"}},
	"docs/design/contributing.md":       {{"zoobreak hunt all", "TestHuntingAllScenarios"}},
	"docs/checks.md":                    {{"zoobreak", "TestTheLockFileOfTheChecksPage"}},
	"docs/deploys.md":                   {{"zoobreak", "TestTheServiceOfTheREADME"}},
	"docs/faults.md":                    {{"zoobreak", "TestTheCommandsOfTheFaultsPage"}},
	"docs/findings.md": {
		{"zoobreak replay", "TestTheReplaysOfTheFindingsPage"}, {"cd examples/etcd", "TestTheEtcdBugOfTheFindingsPage"}, {"cd examples", "TestTheReplaysOfTheFindingsPage"},
	},
	"docs/go-determinism.md":         {{"zoobreak test", "TestAddingZoobreakFromAClone"}},
	"docs/plans.md":                  {{"zoobreak", "TestTheCommandsOfThePlansAndReportsPages"}},
	"docs/real-replay.md":            {{"zoobreak", "TestTheCommandsOfTheRealReplayPage"}, {"pytest", "TestTheCommandsOfTheRealReplayPage"}},
	"docs/reports.md":                {{"zoobreak", "TestTheCommandsOfThePlansAndReportsPages"}, {"tshark", "TestASystemOfPrograms"}},
	"docs/reference/transactions.md": {{"zoobreak hunt", "TestTheExampleOfTheTransactionsPage"}},
	"examples/clusters/README.md": {
		{"zoobreak", "TestTheCommandsOfTheClustersPage"}, {"LINEARIZABLE=1 zoobreak hunt", "TestTheCommandsOfTheClustersPage"},
	},
}

// indentedCommand matches a line of an indented block that begins with a program, perhaps after variables.
var indentedCommand = regexp.MustCompile(`(?m)^    ((?:[A-Z_]+=\S+ )*(?:zoobreak|go|make|eval|dlv|pytest|node|npm|pip|tshark|cd|\./\S+)\b.*)$`)

// Most of those tests are too slow for make test. This one shows at once that a page has a command that none of them knows.
func TestEveryShownCommandHasATest(t *testing.T) {
	t.Parallel()
	tests := sources(t, "internal/repo/readme/*_test.go") + document(t, "cmd/zoobreak/install_test.go")
	all, err := fs.Glob(os.DirFS(root), "docs/*.md")
	require.NoError(t, err)
	all = slices.AppendSeq(all, maps.Keys(runBy))
	slices.Sort(all)
	for _, page := range slices.Compact(all) {
		commands := indentedCommand.FindAllStringSubmatch(fenced.ReplaceAllString(document(t, page), ""), -1)
		for _, r := range runBy[page] {
			assert.True(t, strings.Contains(tests, "\nfunc "+r.test+"("), "there is no %s", r.test)
			before := len(commands)
			commands = slices.DeleteFunc(commands, func(m []string) bool { return strings.HasPrefix(m[1], r.prefix) })
			assert.Less(t, len(commands), before, "%s shows no command %q", page, r.prefix)
		}
		for _, m := range commands {
			t.Errorf("%s shows %q: write a test that runs it, and name that test in runBy", page, m[1])
		}
	}
}

var fenced = regexp.MustCompile("(?s)```.*?```")

func sources(t *testing.T, pattern string) (all string) {
	names, err := fs.Glob(os.DirFS(root), pattern)
	require.NoError(t, err)
	for _, name := range names {
		all += document(t, name)
	}
	return all
}

func TestCIRunsTheTestCommandOfTheREADME(t *testing.T) {
	t.Parallel()
	target := regexp.MustCompile(`(?m)^    make (\w+) `).FindStringSubmatch(document(t, "README.md"))[1]
	require.Regexp(t, `(?m)^  \[plain\]='`+target+`'$`, document(t, ".ci/run"))
}
