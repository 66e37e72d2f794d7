package settings

import (
	"slices"

	"github.com/zoobreak/zoobreak/sim/fault"
)

// Omits reports whether the setting without names a default mode. The test may have that mode all the same, by asking for it.
func (s Settings) Omits(mode string) bool { return slices.Contains(s.Without, mode) }

// OmittedKinds returns the kinds of fault that the setting without names.
func (s Settings) OmittedKinds() (kinds []fault.Kind) {
	for _, name := range s.Without {
		if !ModeOf(name).canBeOmitted() {
			kinds = append(kinds, fault.Kind(name))
		}
	}
	return kinds
}

// reconcileModes decides each mode that both with and without name. A value for many tests only changes their default, so it
// yields to a request. Otherwise the later source wins, and without wins within one source.
func (x *Resolved) reconcileModes(base Settings) {
	for _, mode := range x.Without {
		if !x.Has(mode) {
			continue
		}
		asks := func(t taken) bool { return t.Name == "with" && Keyword(t.Value) == mode || t.Name == mode }
		omits := func(t taken) bool { return t.Name == "without" && Keyword(t.Value) == mode }
		asked, _ := x.latestOwn(asks, base.Has(mode))
		loser := omits
		if omitted, isOwn := x.latestOwn(omits, base.Omits(mode)); isOwn && omitted >= asked {
			x.Remove(mode)
			loser = asks
		}
		x.taken = slices.DeleteFunc(x.taken, loser)
	}
}

// latestOwn returns the latest source that has written such an entry for this test alone. Typed says that a field of the test has.
func (x *Resolved) latestOwn(matches func(taken) bool, typed bool) (latest Source, found bool) {
	for _, t := range x.taken {
		if matches(t) && !t.Source.IsShared() {
			latest, found = max(latest, t.Source), true
		}
	}
	return latest, found || typed
}
