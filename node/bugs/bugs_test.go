package bugs

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheEmptySetIsTheProduct(t *testing.T) {
	none, err := Parse()
	require.NoError(t, err)
	for _, i := range All() {
		require.False(t, none.Has(i.Bug))
		require.False(t, Set{}.Has(i.Bug))
	}
}

func TestParseSwitchesOnWhatIsNamed(t *testing.T) {
	for _, i := range All() {
		s, err := Parse(string(i.Bug))
		require.NoError(t, err)
		for _, j := range All() {
			require.Equal(t, slices.Contains(i.Bug.Switches(), j.Bug), s.Has(j.Bug))
		}
	}
	require.Equal(t, []Bug{AckBeforeSync}, AckBeforeSync.Switches())
	require.Equal(t, []Bug{ServesUnapplied, ProposalsDropped}, RefutedFix2111.Switches())
	_, err := Parse("ack-before-sync", "ack-befor-sync")
	require.EqualError(t, err, `bugs: no bug is called "ack-befor-sync"; see: zoobreak list bugs`)
}

func TestWhatIsAskedForIsNoted(t *testing.T) {
	s, err := Parse(string(AckBeforeSync))
	require.NoError(t, err)
	asked := map[string]bool{}
	require.True(t, s.Noting(asked).Has(AckBeforeSync))
	require.False(t, s.Noting(asked).Has(CommitsAlone))
	require.Equal(t, map[string]bool{"ack-before-sync": true, "commits-alone": true}, asked)
	require.True(t, s.Has(AckBeforeSync), "and nobody wants to know")
}

func TestEveryBugIsDescribed(t *testing.T) {
	require.True(t, slices.IsSortedFunc(All(), func(a, b Info) int { return slices.Compare([]Bug{a.Bug}, []Bug{b.Bug}) }))
	for _, i := range All() {
		require.NotEmpty(t, i.Summary, i.Bug)
		require.Equal(t, i.Found(), i.Scenario != "", i.Bug)
		require.Regexp(t, `^(ZOOKEEPER-\d+(, \d+)*|ClickHouse#\d+)?$`, i.Jira, i.Bug)
	}
	require.Equal(t, "a; not found yet", Info{Summary: "a"}.String())
	require.Equal(t, "ZOOKEEPER-4799: watch events are sent to clients that may not read the node; hunt wire-calm shows it as O10-watch-contract",
		All()[slices.IndexFunc(All(), func(i Info) bool { return i.Bug == EventsForEverybody })].String())
}
