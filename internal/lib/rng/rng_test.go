package rng_test

import (
	"fmt"
	"math"
	"math/bits"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// A seed in a bug report must mean the same run for ever. These values may not change;
// whoever changes them takes every seed out of every report.
func TestValuesArePinned(t *testing.T) {
	k := rng.New(42)
	require.Equal(t, uint64(0x927a7c57dc016e42), rng.New(0).Uint64())
	require.Equal(t, uint64(0x32bd39e1a01ca35), k.Uint64())
	require.Equal(t, uint64(0x86c456b2370d8cb9), k.Of("crash").Uint64())
	require.Equal(t, uint64(0xa4164be1cd03c8a), k.Int(0).Uint64())
	require.Equal(t, uint64(0xa40d1db65676efc7), k.Of("link").Int(7).Of("latency").Uint64())
	require.Equal(t, uint64(12), k.Below(1000))
	require.Equal(t, int64(-49), k.Between(-50, 50))
	require.True(t, k.Chance(1, 2))
	require.Equal(t, uint64(0xee89d4c441c1e64b), rng.Mix(1, 2))
	require.Equal(t, uint64(0x622f5c9bdf26c0b7), rng.Mix(2, 1))
}

func TestHashesArePinned(t *testing.T) {
	for s, want := range map[string]uint64{
		"":                                  0,
		"a":                                 0xb41578c09554373c,
		"a\x00":                             0xfd30394fc6b63d5e,
		"12345678":                          0x96120c6d0961d97b,
		"123456789":                         0xf554b99dd66bfc92,
		"a longer sentence, 32 bytes long.": 0xaec26fee6b335c5,
	} {
		require.Equal(t, want, rng.HashString(s), "%q", s)
		require.Equal(t, want, rng.HashBytes([]byte(s)), "%q", s)
	}
}

func TestHashOfBytesIsHashOfString(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		b := rapid.SliceOf(rapid.Byte()).Draw(t, "bytes")
		require.Equal(t, rng.HashBytes(b), rng.HashString(string(b)))
	})
}

// A value depends on its key alone: who else draws, and in which order, changes nothing.
func TestAValueDependsOnItsKeyAlone(t *testing.T) {
	k := rng.New(7)
	want := k.Of("op").Int(3).Uint64()
	for i := range uint64(100) {
		k.Of("op").Int(i).Uint64()
	}
	require.Equal(t, want, k.Of("op").Int(3).Uint64())
	require.NotEqual(t, k.Of("a").Of("b"), k.Of("b").Of("a"), "the path to a purpose has an order")
	require.NotEqual(t, k.Of("ab"), k.Of("a").Of("b"), "and steps")
	require.NotEqual(t, rng.Mix(1, 2), rng.Mix(2, 1))
}

// Neighbouring purposes do not share values.
func TestKeysDoNotCollide(t *testing.T) {
	owner := map[rng.Key]string{}
	claim := func(k rng.Key, who string) {
		require.Empty(t, owner[k], "%s has the key of another", who)
		owner[k] = who
	}
	for seed := range uint64(50) {
		root := rng.New(seed)
		claim(root, fmt.Sprintf("seed %d", seed))
		for i := range uint64(1000) {
			claim(root.Int(i), fmt.Sprintf("seed %d, number %d", seed, i))
			claim(root.Of(fmt.Sprint(i)), fmt.Sprintf("seed %d, name %d", seed, i))
		}
	}
}

// The values of consecutive numbers fill 16 boxes evenly. With 15 degrees of freedom
// chi squared exceeds 45 by chance once in 10,000 times; the keys are fixed, so this
// either holds for ever or never did.
func TestBelowIsEven(t *testing.T) {
	const boxes, draws = 16, 100_000
	for _, purpose := range []string{"latency", "crash", "x"} {
		k := rng.New(1).Of(purpose)
		var count [boxes]float64
		for i := range uint64(draws) {
			count[k.Int(i).Below(boxes)]++
		}
		chi2 := 0.0
		for _, n := range count {
			chi2 += (n - draws/boxes) * (n - draws/boxes) / (draws / boxes)
		}
		require.Less(t, chi2, 45.0, purpose)
	}
}

// One changed bit of a seed, or the next number, changes half of the bits of a value.
func TestNeighboursHaveUnrelatedValues(t *testing.T) {
	flips, pairs := 0, 0
	for seed := range uint64(200) {
		base := rng.New(seed)
		for bit := range 64 {
			flips += bits.OnesCount64(base.Uint64() ^ rng.New(seed^1<<bit).Uint64())
			flips += bits.OnesCount64(base.Int(uint64(bit)).Uint64() ^ base.Int(uint64(bit)+1).Uint64())
			pairs += 2
		}
	}
	require.InDelta(t, 32, float64(flips)/float64(pairs), 0.2, "of 64 bits")
}

func TestChanceIsItsShare(t *testing.T) {
	k := rng.New(3)
	hits := 0
	for i := range uint64(100_000) {
		if k.Int(i).Chance(3, 10) {
			hits++
		}
		require.False(t, k.Int(i).Chance(0, 10))
		require.True(t, k.Int(i).Chance(10, 10))
	}
	require.InDelta(t, 30_000, hits, 600, "four standard deviations")
}

func TestBoundsAreKept(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		k := rng.New(rapid.Uint64().Draw(t, "seed"))
		n := rapid.Uint64Min(1).Draw(t, "n")
		require.Less(t, k.Below(n), n)

		a, b := rapid.Int64().Draw(t, "a"), rapid.Int64().Draw(t, "b")
		lo, hi := min(a, b), max(a, b)
		v := k.Between(lo, hi)
		require.GreaterOrEqual(t, v, lo)
		require.LessOrEqual(t, v, hi)
	})
}

func TestBothEndsAreDrawn(t *testing.T) {
	seen := map[int64]bool{}
	for i := range uint64(200) {
		seen[rng.New(5).Int(i).Between(-1, 2)] = true
	}
	require.Equal(t, map[int64]bool{-1: true, 0: true, 1: true, 2: true}, seen)
	require.Equal(t, int64(9), rng.New(5).Between(9, 9))
}

func TestTheWholeRangeCanBeDrawn(t *testing.T) {
	positive := 0
	for i := range uint64(1000) {
		if rng.New(5).Int(i).Between(math.MinInt64, math.MaxInt64) > 0 {
			positive++
		}
	}
	require.InDelta(t, 500, positive, 64, "four standard deviations")
}

func TestImpossibleBoundsPanic(t *testing.T) {
	require.PanicsWithValue(t, "rng: Below needs a positive bound", func() { rng.New(1).Below(0) })
	require.PanicsWithValue(t, "rng: Between needs lo <= hi", func() { rng.New(1).Between(2, 1) })
}
