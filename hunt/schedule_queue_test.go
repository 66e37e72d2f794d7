package hunt

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

// model is a hunt in virtual time. A run takes 100 on average, and a start-up 230, which are Curator's proportions.
type model struct {
	workers, runs int
	startupOf     func(run int) startupKey
	finding       int  // the run that ends the hunt; 0: none
	inOrder       bool // the queue never has a choice
}

type cost struct {
	order          []int
	startups, time int
}

func byRoot(run int) startupKey { return startupKey{"a", uint64(run / 32)} }

func (m model) hunt(t *testing.T) (c cost) {
	q, random := newRunQueue(m.workers), rand.New(rand.NewPCG(1, uint64(m.finding)))
	freeAt, latest, snapshots := make([]int, m.workers), make([]int, m.workers), make([][]startupKey, m.workers)
	for m.finding == 0 || q.First() <= m.finding {
		worker := slices.Index(freeAt, slices.Min(freeAt))
		if latest[worker] == m.finding {
			q.Hurry(m.finding)
		}
		for q.added < m.runs && q.WantsMore() && (q.Len() == 0 || !m.inOrder) {
			q.Add(m.startupOf(q.added))
		}
		if q.Len() == 0 {
			break
		}
		if ahead := q.added - q.First(); ahead > q.MaxAhead() {
			t.Fatalf("the queue is %d runs ahead", ahead)
		}
		run := q.Next(worker)
		if s := m.startupOf(run); !slices.Contains(snapshots[worker], s) {
			snapshots[worker] = append(snapshots[worker], s)
			c.startups, freeAt[worker] = c.startups+1, freeAt[worker]+230
		}
		c.order, latest[worker], freeAt[worker] = append(c.order, run), run, freeAt[worker]+50+random.IntN(101)
	}
	c.time = slices.Max(freeAt)
	return c
}

// ratio compares the time of the hunt with that of one whose runs start in order.
func (m model) ratio(t *testing.T) float64 {
	plain := m
	plain.inOrder = true
	return float64(m.hunt(t).time) / float64(plain.hunt(t).time)
}

func TestEachRunStartsOnce(t *testing.T) {
	for name, startupOf := range map[string]func(int) startupKey{
		"roots":     byRoot,
		"a shard":   func(run int) startupKey { return byRoot(5 * run) },
		"scenarios": func(run int) startupKey { return startupKey{"abc"[run%3:], uint64(run / 96)} },
		"some without a root": func(run int) startupKey {
			return []startupKey{{}, byRoot(run), byRoot(run)}[run%3]
		},
	} {
		for _, workers := range []int{2, 7, 40} {
			m := model{workers: workers, runs: 700, startupOf: startupOf}
			order := m.hunt(t).order
			assert.Len(t, order, m.runs, name)
			assert.Len(t, slices.Compact(slices.Sorted(slices.Values(order))), m.runs, name)
			assert.Less(t, m.ratio(t), 1.0, "%s, %d workers", name, workers)
		}
	}
}

func TestRunsStartInOrderIfNothingIsGained(t *testing.T) {
	assert.IsIncreasing(t, model{workers: 1, runs: 300, startupOf: byRoot}.hunt(t).order)
	assert.IsIncreasing(t, model{workers: 8, runs: 300, startupOf: func(int) startupKey { return startupKey{} }}.hunt(t).order)
}

func TestALongHuntPaysForMostStartupsOnce(t *testing.T) {
	m := model{workers: 4, runs: 3200, startupOf: byRoot}
	assert.Less(t, m.hunt(t).startups, 130)
	m.inOrder = true
	assert.Equal(t, 400, m.hunt(t).startups)
}

func TestAFindingOfTheFirstRootIsNotDelayed(t *testing.T) {
	for _, workers := range []int{2, 8, 16} {
		for finding := 1; finding < 32; finding++ {
			assert.Equal(t, 1.0, model{workers: workers, runs: 300, startupOf: byRoot, finding: finding}.ratio(t), "run %d, %d workers", finding, workers)
		}
	}
}

func TestHurriedRunsStartFirst(t *testing.T) {
	q := newRunQueue(2)
	for run := range 400 {
		q.Add(byRoot(run))
	}
	for range 321 {
		q.Next(0)
	}
	assert.Equal(t, 352, q.Next(1), "the next root")
	q.Hurry(352)
	for run := 321; run < 352; run++ {
		assert.Equal(t, run, q.Next(run%2))
	}
	assert.Equal(t, 353, q.First())
}
