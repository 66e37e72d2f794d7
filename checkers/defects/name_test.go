package defects

import (
	"compress/gzip"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// recordedRun returns a finding of a real program, and its abridged history.
func recordedRun(t *testing.T, name string) (*history.Log, outcome.Finding) {
	file, err := os.Open(filepath.Join("testdata", name+".jsonl.gz"))
	require.NoError(t, err)
	defer file.Close()
	lines, err := gzip.NewReader(file)
	require.NoError(t, err)
	log, err := history.ReadLines(lines)
	require.NoError(t, err)
	return log, recordedFindings(t)[name]
}

func recordedFindings(t *testing.T) (all map[string]outcome.Finding) {
	text, err := os.ReadFile("testdata/findings.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &all))
	return all
}

func nameIn(log *history.Log, f outcome.Finding) string {
	f.Defect = ""
	out := &outcome.Outcome{Checks: []outcome.Check{{Findings: []outcome.Finding{f}}}}
	Name(log, out)
	return out.Findings()[0].Defect
}

func TestRecordedFindingsGetTheirNames(t *testing.T) {
	for name := range recordedFindings(t) {
		log, f := recordedRun(t, name)
		if strings.HasPrefix(name, "own-") {
			assert.False(t, Confirmed(log, f), name)
		} else {
			assert.True(t, Confirmed(log, f), name)
		}
		assert.Equal(t, f.Defect, nameIn(log, f), name)
	}
}

func TestTheSameTrafficFromTheUsersCodeIsNotConfirmed(t *testing.T) {
	for name, f := range recordedFindings(t) {
		if !NeedsCallSites(f) {
			continue
		}
		log, _ := recordedRun(t, name)
		for _, stack := range log.Annotations.Stacks {
			for i := range stack {
				stack[i].File = "service/lock.py"
			}
		}
		assert.False(t, Confirmed(log, f), name)
	}
}

func TestACallThatHasReturnedIsNotStuck(t *testing.T) {
	log, f := recordedRun(t, "kazoo-queue-wait")
	log.Annotations.Sleeps = nil
	require.False(t, Confirmed(log, f))
}

func TestABarrierThatIsNeverRemovedIsTheUsersBug(t *testing.T) {
	log, f := recordedRun(t, "kazoo-barrier-wait")
	log.Facts = slices.DeleteFunc(log.Facts, func(f history.Fact) bool { return f.Kind == history.NodeChanged && f.Guest.Missing })
	require.Empty(t, nameIn(log, f))
}

func TestAPartyThatWasNeverCountedIsTheUsersBug(t *testing.T) {
	log, f := recordedRun(t, "kazoo-double-barrier-retry")
	log.Facts = slices.DeleteFunc(log.Facts, func(f history.Fact) bool { return f.Kind == history.NodeChanged && isReadyNode(f.Path) })
	require.Empty(t, nameIn(log, f))
}

func TestALeaseWhoseOwnerDoesNotWaitIsNoDeadlock(t *testing.T) {
	log, f := recordedRun(t, "curator-semaphore-deadlock")
	for i := range log.Ops {
		log.Ops[i].Watches = log.Ops[i].Watches && log.Ops[i].Client != 1
	}
	require.Empty(t, nameIn(log, f))
}

func TestAnItemThatTheConsumerGotIsTheUsersLoss(t *testing.T) {
	log, f := recordedRun(t, "kazoo-queue-lost-item")
	for i := range log.Ops {
		if held.IsDelete(&log.Ops[i]) {
			log.Ops[i].Status = history.OK
		}
	}
	require.Empty(t, nameIn(log, f))
}

func TestAnItemThatWasReadUnderAReusedPathIsTheUsersLoss(t *testing.T) {
	log, f := recordedRun(t, "curator-queue-reused-path")
	read := slices.IndexFunc(log.Ops, func(op history.Op) bool { return op.Name == "getData" && matches(curatorItem, op.Path) })
	deleted := slices.IndexFunc(log.Ops, func(op history.Op) bool { return held.IsDelete(&op) && op.Status == history.OK })
	log.Ops[read].Return = log.Ops[deleted].Call - 1
	require.Empty(t, nameIn(log, f))
}

func TestAClientThatTriesAgainWasClosedByItsUser(t *testing.T) {
	for _, line := range []string{"Cannot resolve zk1: [Errno -3]", "Failed connecting to Zookeeper within the connection retry policy."} {
		log, f := recordedRun(t, "kazoo-failed-lookup")
		last := slices.IndexFunc(log.Ops, func(op history.Op) bool { return strings.HasPrefix(op.Name, "Cannot resolve zk3") })
		log.Ops[last].Name = line
		assert.Empty(t, nameIn(log, f), line)
	}
}

func TestAHabitOfAClosedClientHasStoppedThroughTheLookup(t *testing.T) {
	log, crash := recordedRun(t, "kazoo-failed-lookup")
	end := slices.Max(crash.Evidence)
	closed := log.Facts[slices.IndexFunc(log.Facts, func(f history.Fact) bool { return f.Seq == end })].Client
	other := history.Op{Client: closed + 10, Kind: history.Note, Call: end + 1000}
	log.Ops = append(log.Ops, other)
	assert.Equal(t, "kazoo/failed-lookup", nameIn(log, outcome.Finding{Rule: "habit-stopped", Evidence: []uint64{end}}))
	assert.Empty(t, nameIn(log, outcome.Finding{Rule: "habit-stopped", Evidence: []uint64{other.Call}}), "the habit of another process")
}

func TestAViewWithoutAWatchIsStaleWhateverTheLookupsDo(t *testing.T) {
	log, f := recordedRun(t, "kazoo-failed-lookup-view")
	for i := range log.Ops {
		log.Ops[i].Watches = false
	}
	require.Empty(t, nameIn(log, f))
}

func TestALaterOccurrenceWithoutADefectTakesTheNameAway(t *testing.T) {
	log, f := recordedRun(t, "kazoo-double-create")
	f.Repeats = []outcome.Finding{{Evidence: f.Evidence}}
	require.Equal(t, "kazoo/double-create", nameIn(log, f))
	f.Repeats = []outcome.Finding{{Evidence: f.Evidence[len(f.Evidence)-1:]}}
	require.Empty(t, nameIn(log, f))
}

func TestEachDefectIsInTheManualAndInItsExample(t *testing.T) {
	read := func(file string) string {
		text, err := os.ReadFile(filepath.Join("../..", file))
		require.NoError(t, err)
		return string(text)
	}
	manual := read("docs/reference/library-defects.md")
	for _, d := range Table {
		library, name, _ := strings.Cut(d.Name, "/")
		assert.Regexp(t, "`"+library+"/`.*`"+name+"`", manual)
		if d.Workaround != "" {
			assert.Contains(t, read(d.Example), d.Name)
		}
	}
}
