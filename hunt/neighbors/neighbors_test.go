package neighbors

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

const second = clock.Span(time.Second)

var (
	kill  = fault.Clause{Kind: fault.Kill, Who: fault.Server(1), At: 3 * second, For: second / 10, Pattern: "basic"}
	pause = fault.Clause{Kind: fault.Pause, Who: fault.Server(2), At: 9 * second, For: second, Pattern: "basic"}
)

// shrunk returns a plan with one fault, whose original also has operations and a pause.
func shrunk(c fault.Clause) (*scenarios.Scenario, *scenarios.Plan, *Stored) {
	s := scenarios.Servers()
	original := s.Draw(1)
	original.Faults, original.Ops = []fault.Clause{c, pause}, original.Ops[:3]
	p := *original
	p.Faults, p.Ops, p.Duration = []fault.Clause{c}, nil, 4*second
	return s, &p, &Stored{Original: original}
}

func sample(t *testing.T, n *Set) (all []*scenarios.Plan) {
	for _, f := range n.families() {
		for i := range 30 {
			p := n.draw(f, i)
			require.NotNil(t, p, f)
			all = append(all, p)
		}
	}
	return all
}

func failingIf(fails func(*scenarios.Plan) bool, cost uint64) Runner {
	return Runner{Run: func(p *scenarios.Plan) (Trial, error) {
		if fails(p) {
			return Trial{Failed, cost}, nil
		}
		return Trial{Passed, cost}, nil
	}}
}

func never(*scenarios.Plan) bool { return false }

// periodic is a program that must not be killed during 20 ms of each second.
func periodic(phase clock.Span) Runner {
	hits := func(c fault.Clause) bool { return c.Kind == fault.Kill && (c.At-phase)%second < 20*millisecond }
	return failingIf(func(p *scenarios.Plan) bool { return slices.ContainsFunc(p.Faults, hits) }, 1)
}

func TestNeighborsObeyTheScenario(t *testing.T) {
	s, p, stored := shrunk(kill)
	s.Without(fault.Pause)
	revoked := fault.Clause{Kind: fault.Restart, Who: fault.Client(1), At: 10 * second, Pattern: "kills"}
	stored.Original.Faults = append(stored.Original.Faults, revoked)
	s.Faults.Max, s.Faults.From, s.Faults.Until = 3, 3*time.Second, 12*time.Second
	before, most := string(p.JSON())+string(stored.Original.JSON()), 0
	for _, q := range sample(t, Of(s, p, stored, nil)) {
		most = max(most, len(q.Faults))
		for i, c := range q.Faults {
			require.Equal(t, fault.Kill, c.Kind)
			require.True(t, 3*second <= c.At && c.At <= 12*second, c)
			require.True(t, i == 0 || q.Faults[i-1].At+q.Faults[i-1].For <= c.At, "copies overlap")
		}
	}
	require.Equal(t, 3, most)
	require.Equal(t, before, string(p.JSON())+string(stored.Original.JSON()))
}

func TestWhichFamiliesApply(t *testing.T) {
	s, p, stored := shrunk(kill)
	require.Equal(t, []Family{Repeated, Unshrunk, Shifted, Loaded, Timings}, Of(s, p, stored, nil).families())
	require.Equal(t, []Family{Repeated, Shifted, Loaded, Timings}, Of(s, p, nil, nil).families(), "no original")
	require.Equal(t, []Family{Loaded, Timings}, Of(nil, p, stored, nil).families(), "no limits")
	s.Faults.Max = 0
	require.Equal(t, []Family{Loaded, Timings}, Of(s, p, stored, nil).families(), "all faults are scripted")
	p.Faults = nil
	require.Equal(t, []Family{Longer, Loaded, Timings}, Of(s, p, nil, nil).families())
}

func TestDamageIsNotRepeated(t *testing.T) {
	wipe := kill
	wipe.Kind = fault.Wipe
	s, p, _ := shrunk(wipe)
	for _, q := range sample(t, Of(s, p, nil, nil)) {
		require.Len(t, q.Faults, 1)
	}
}

func TestOnlyALostTriggerIsReplacedByAnInstant(t *testing.T) {
	waiting := kill
	waiting.Who, waiting.On, waiting.Nth = fault.It(), fault.OnUnsynced, 2
	s, p, _ := shrunk(waiting)
	timed := func(q *scenarios.Plan) bool { return !q.Faults[0].Waits() }
	require.False(t, slices.ContainsFunc(sample(t, Of(s, p, nil, nil)), timed))
	require.True(t, slices.ContainsFunc(sample(t, Of(s, p, nil, []string{waiting.String()})), timed))
}

func TestMeasureChoosesTheFamilyThatFailsMostOften(t *testing.T) {
	s, p, stored := shrunk(kill)
	for family, fails := range map[Family]func(*scenarios.Plan) bool{
		Repeated: func(*scenarios.Plan) bool { return true },
		Unshrunk: func(q *scenarios.Plan) bool { return slices.Contains(q.Faults, pause) },
		Timings:  func(q *scenarios.Plan) bool { return len(q.Ops) == 0 },
	} {
		measured, err := Of(s, p, stored, nil).Measure(failingIf(fails, 1), nil)
		require.NoError(t, err)
		require.Equal(t, &Stored{family, Rate{2, 2}, Limits{2 * second, 18 * second, 8}, stored.Original}, measured)
	}
	costly, err := Of(s, p, stored, nil).Measure(failingIf(never, 1e7), nil)
	require.NoError(t, err)
	require.Equal(t, Rate{0, 2}, costly.Rate)

	spent := effort.After(1, 1)
	spent.Spend(1e9)
	brief, err := Of(s, p, stored, nil).Measure(failingIf(func(q *scenarios.Plan) bool { return len(q.Ops) == 0 }, 1), spent)
	require.NoError(t, err)
	require.Equal(t, Rate{1, 1}, brief.Rate, "without a budget, the first failure ends it")
}

func TestAnEditThatDefeatsTheMeasuredFamilyIsNoFix(t *testing.T) {
	s, p, stored := shrunk(kill)
	stored, err := Of(s, p, stored, nil).Measure(periodic(0), nil)
	require.NoError(t, err)
	e, err := Of(s, p, stored, nil).Search(periodic(400*millisecond), OfTest)
	require.NoError(t, err)
	require.Equal(t, []Rate{{2, 2}, {0, 9}}, []Rate{e.Before, e.Now})
	require.True(t, e.Recurs())
}

func TestTheRateDecidesHowManyNeighborsRun(t *testing.T) {
	const low = "; this shows little, because their rate before is too low"
	for _, c := range []struct {
		before Rate
		cost   uint64
		want   string
	}{
		{Rate{18, 20}, 1, "18 of 20 before, and 0 of 8 now (other families: 0 of 4)"},
		{Rate{3, 20}, 1, "3 of 20 before, and 0 of 69 now (other families: 0 of 4)"},
		{Rate{1, 20}, 1, "1 of 20 before, and 0 of 53 now (other families: 0 of 67)" + low},
		{Rate{0, 20}, 1, "0 of 20 before, and 0 of 33 now (other families: 0 of 67)" + low},
		{Rate{3, 20}, 1e7, "3 of 20 before, and 0 of 8 now (other families: 0 of 4)" + low},
		{Rate{}, 1e4, "0 of 20 now; this shows little, because their rate before is unknown"},
		{Rate{}, 1, "0 of 100 now; this shows little, because their rate before is unknown"},
	} {
		s, p, stored := shrunk(kill)
		stored.Family, stored.Rate = Repeated, c.before
		runner, last := failingIf(never, c.cost), Progress{}
		runner.Progress = func(p Progress) { last = p }
		e, err := Of(s, p, stored, nil).Search(runner, OfTest)
		require.NoError(t, err)
		require.Equal(t, "its neighbors failed "+c.want, e.String())
		require.Equal(t, e.Now.Runs+e.Others.Runs, last.Runs)
		require.LessOrEqual(t, last.Runs, last.Most)
	}
}

func TestAWeakSearchSaysSoBeforeItsFirstRun(t *testing.T) {
	for before, want := range map[Rate]string{{}: "their rate before is unknown", {1, 40}: "their rate before is too low", {2, 2}: ""} {
		s, p, stored := shrunk(kill)
		stored.Family, stored.Rate = Repeated, before
		said := ""
		runner := failingIf(func(*scenarios.Plan) bool { return said == want }, 1)
		runner.Weak = func(reason string) { said = reason }
		e, err := Of(s, p, stored, nil).Search(runner, OfTest)
		require.NoError(t, err)
		require.Equal(t, 1, e.Now.Runs+e.Others.Runs, before)
	}
}

func TestAnErrorLeavesNoEvidence(t *testing.T) {
	s, p, stored := shrunk(kill)
	broken := Runner{Run: func(*scenarios.Plan) (Trial, error) { return Trial{}, errors.ErrUnsupported }}
	_, err := Of(s, p, stored, nil).Search(broken, OfTest)
	require.ErrorIs(t, err, errors.ErrUnsupported)
	_, err = Of(s, p, stored, nil).Measure(broken, nil)
	require.ErrorIs(t, err, errors.ErrUnsupported)
}
