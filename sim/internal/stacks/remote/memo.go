package remote

import (
	"maps"
	"sync"
)

// Memo keeps what has been read of memory that never changes, for all runs of this process. A value must depend only on its key,
// and no run may depend on which keys are known. The zero value is empty.
type Memo[K comparable, V comparable] struct {
	mu    sync.Mutex
	known map[K]V
}

// Get returns the value of a key, and calls read if that is not known yet.
func (m *Memo[K, V]) Get(key K, read func() V) V {
	m.mu.Lock()
	defer m.mu.Unlock()
	v, isKnown := m.known[key]
	if isKnown {
		return v
	}
	if m.known == nil {
		m.known = map[K]V{}
	}
	m.known[key] = read()
	return m.known[key]
}

// All returns a copy of what is known.
func (m *Memo[K, V]) All() map[K]V {
	m.mu.Lock()
	defer m.mu.Unlock()
	return maps.Clone(m.known)
}
