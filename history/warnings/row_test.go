package warnings_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
)

func TestEachKindHasOneCompleteRow(t *testing.T) {
	for _, row := range warnings.Rows() {
		found, _ := warnings.Find(row.Kind)
		assert.Equal(t, row, found)
		assert.Regexp(t, `^[A-Z].*[^.]$`, row.Title)
		assert.Regexp(t, `^[A-Z].*\.$`, row.Meaning)
		assert.Regexp(t, `^[A-Z].*\.$`, row.Remedy)
	}
}

func TestWhatFailsATest(t *testing.T) {
	for kind, want := range map[history.WarningKind]struct {
		result   warnings.Result
		ifStrict bool
	}{
		warnings.RetryStorm:       {warnings.Finding, true},
		warnings.PropertyUntested: {warnings.NoVerdict, false},
		warnings.GaveUp:           {warnings.Note, true},
		warnings.SettingIgnored:   {warnings.Note, false},
		"action-failed":           {warnings.NoVerdict, false},
		"of-a-user":               {warnings.Note, false},
	} {
		w := history.Warning{Kind: kind}
		assert.Equal(t, want.result, warnings.ResultOf(kind), kind)
		assert.Equal(t, want.result == warnings.Finding, warnings.Fails(w, false), kind)
		assert.Equal(t, want.ifStrict, warnings.Fails(w, true), kind)
	}
	assert.LessOrEqual(t, len(warnings.Rows()), 45, "merge kinds before you add one")
}

func TestAFormerKindStillAccepts(t *testing.T) {
	w := history.Warning{Kind: warnings.CommandAlwaysFails, Subject: "rotate"}
	for pattern, want := range map[string]bool{
		"action-failed": true, "action-failed: rotate": true, "action-failed: backup": false, "no-disk": false,
	} {
		assert.Equal(t, want, warnings.Accepts(pattern, w), pattern)
	}
	assert.True(t, warnings.Accepts("command-always-fails", history.Warning{Kind: "action-failed"}), "in a stored result")
}

func TestPatternsThatAcceptAWarning(t *testing.T) {
	gaveUp := history.Warning{Kind: "gave-up", Rule: "process-crash", Subject: "process-crash: exit code 1; role a"}
	defect := history.Warning{Kind: warnings.LibraryDefect, Subject: "kazoo/double-create"}
	storm := history.Warning{Kind: "retry-storm", Subject: "refused"}
	for pattern, want := range map[string]history.Warning{
		"gave-up": gaveUp, "process-crash": gaveUp, "process-crash: exit code 1": gaveUp, warnings.Signature(gaveUp): gaveUp,
		"kazoo/double-create": defect, "library-defect": defect, "retry-storm: refused": storm,
		"refused": {}, "retry-storm: reset": {}, "process-crash: exit code 2": {}, "kazoo": {}, "": {},
	} {
		for _, w := range []history.Warning{gaveUp, defect, storm} {
			assert.Equal(t, w == want, warnings.Accepts(pattern, w), "%q and %s", pattern, w.Kind)
		}
	}
}

// spelledKind matches the declaration of a kind, and a literal in the place of one.
var spelledKind = regexp.MustCompile(`(?:WarningKind(?: = |\()|\bw\.Kind[\w., ]* [!=]?= |\bWarning\{+\s*Kind:\s+|\b[wW]arn(?:ing|Now)?\((?:t, |os\.Stderr, |c\.ErrOrStderr\(\), )?)"([a-z-]+)"`)

func TestKindsAreDeclaredOnlyWithTheTable(t *testing.T) {
	declaring := []string{"../../history/warnings/kinds.go", "../../history/warning.go"} // the manual shows names of the second
	declared := 0
	require.NoError(t, filepath.WalkDir("../..", func(file string, _ os.DirEntry, err error) error {
		if err != nil || filepath.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go") {
			return nil // other tests may remove their files meanwhile
		}
		source, _ := os.ReadFile(file)
		if !strings.Contains(string(source), "Warning") {
			return nil
		}
		for _, match := range spelledKind.FindAllSubmatch(source, -1) {
			_, found := warnings.Find(history.WarningKind(match[1]))
			assert.True(t, found, "%s: add a row for %s to table.go", file, match[1])
			assert.Contains(t, declaring, filepath.ToSlash(file), "use the constant for %s", match[1])
			declared++
		}
		return nil
	}))
	assert.Len(t, warnings.Rows(), declared)
}
