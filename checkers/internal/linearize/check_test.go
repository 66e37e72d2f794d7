package linearize

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// workload describes a valid history of clients that are always busy.
type workload struct {
	ops, clients int
	values       int // 0: every write has a new value
	crashes      float64
}

func (w workload) history(r *rand.Rand) (all []Access) {
	const idle = -1
	current, applied := slices.Repeat([]int{idle}, w.clients), make([]bool, w.clients)
	state := "nil"
	value := func() string {
		if w.values == 0 {
			return strconv.Itoa(len(all))
		}
		return strconv.Itoa(r.IntN(w.values))
	}
	for now, open := uint64(1), 0; len(all) < w.ops || open > 0; now++ {
		c := r.IntN(w.clients)
		switch i := current[c]; {
		case i == idle && len(all) < w.ops:
			kind := r.IntN(3)
			current[c], applied[c] = len(all), false
			all = append(all, Access{Call: now, Reads: kind != 0, Writes: kind != 1, Old: value(), New: value()})
			open++
		case i == idle:
		case r.Float64() < w.crashes:
			current[c] = idle
			open--
		case applied[c]:
			all[i].Return, current[c] = now, idle
			open--
		default:
			a := &all[i]
			if applied[c] = true; !a.Writes {
				a.Old = state
			} else if !a.Reads || a.Old == state {
				state = a.New
			} else {
				a.Reads, a.Writes = false, false
			}
		}
	}
	return all
}

func porcupineAccepts(accesses []Access, initial string) bool {
	var ops []porcupine.Operation
	for _, a := range accesses {
		op := porcupine.Operation{Input: a, Call: int64(a.Call), Return: int64(a.Return)}
		if a.Return == 0 {
			op.Return = math.MaxInt64
		}
		if a.Writes || a.Reads && a.Return != 0 {
			ops = append(ops, op)
		}
	}
	return porcupine.CheckOperations(porcupine.Model{
		Init: func() any { return initial },
		Step: func(state, input, _ any) (bool, any) {
			switch a := input.(Access); {
			case a.Reads && state != "" && state != a.Old:
				return a.Return == 0, state
			case a.Writes:
				return true, a.New
			default:
				return true, a.Old
			}
		},
	}, ops)
}

// Every shortcut of the search, and every window, is compared with an independent checker.
func TestVerdictsAgreeWithPorcupine(t *testing.T) {
	t.Parallel()
	verdicts, windows := map[Verdict]int{}, 0
	histories := slowtest.Sample(1500, 6000)
	for seed := range uint64(histories) {
		r := rand.New(rand.NewPCG(seed, 1))
		h := workload{4 + r.IntN(22), 1 + r.IntN(5), r.IntN(5), 0.12 * r.Float64()}.history(r)
		for range r.IntN(4) {
			h[r.IntN(len(h))].Old = h[r.IntN(len(h))].New
		}
		for i := 0; seed%3 == 0 && i < len(h); i++ { // a coarse clock
			h[i].Call, h[i].Return = (h[i].Call+3)/4, (h[i].Return+3)/4
		}
		initial, first := new(string), "nil"
		if *initial = first; seed%2 == 0 {
			initial, first = nil, ""
		}
		want := map[bool]Verdict{true: Linearizable, false: Violated}[porcupineAccepts(h, first)]
		p := register(h, initial)
		require.Equal(t, want, Check(p).Verdict, "seed %d", seed)
		verdicts[want]++

		line, _ := newTimeline(p.Ops)
		thrifty := newSearch(line, p.Initial, len(line.returns))
		thrifty.penalty = thriftyPenalty
		require.Equal(t, want, thrifty.run(lastEffort, lastEffort), "seed %d", seed)
		for position := range line.returns {
			if refuted(p, line, position, firstEffort) {
				require.Equal(t, Violated, want, "seed %d", seed)
				windows++
			}
		}
	}
	require.Greater(t, min(verdicts[Linearizable], verdicts[Violated], windows), histories/6)
}

func TestLongHistoriesAreDecided(t *testing.T) {
	t.Parallel()
	crowded := slowtest.Sample(600, 3000) // operations of 25 clients on five values, the hardest case
	for _, w := range []workload{{20000, 10, 0, 0}, {20000, 10, 5, 0}, {20000, 10, 0, 0.01}, {20000, 10, 5, 0.01}, {crowded, 25, 5, 0.03}, {3000, 25, 0, 0.03}} {
		t.Run(fmt.Sprint(w), func(t *testing.T) {
			h := w.history(rand.New(rand.NewPCG(1, 1)))
			require.Equal(t, Linearizable, Register(h, nil).Verdict)
			read := len(h) - 100
			for h[read].Writes || !h[read].Reads || h[read].Return == 0 {
				read++
			}
			h[read].Old = "never written"
			got := Register(h, nil)
			require.Equal(t, Violated, got.Verdict)
			require.Equal(t, read, got.Stuck)
		})
	}
}

func TestTooManyOverlappingOperationsAreUndecided(t *testing.T) {
	t.Parallel()
	h := slices.Repeat([]Access{{Call: 1, Return: 2, Writes: true}}, MaxOpen+1)
	require.Equal(t, Result{Verdict: Undecided, Stuck: MaxOpen, Last: -1}, Register(h, nil))
	require.Equal(t, Linearizable, Register(h[1:], nil).Verdict)
}
