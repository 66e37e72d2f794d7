//go:build !linux || !(amd64 || arm64)

package tape

import "time"

// Session stands for the use of a tape, of which this platform has none.
type Session struct{ why string }

type snapshot struct{ lineage }

func (*Cache) play(*snapshot, time.Duration) *Session { return &Session{} }
func (*Cache) record(Key, time.Duration) *Session     { return &Session{} }
func (*Session) bootFailure() (string, bool)          { return "", false }
func (*snapshot) close()                              {}

// Branch reports true.
func (*Session) Branch() bool { return true }

// Reach reports true.
func (*Session) Reach(time.Duration) bool { return true }

// Next reports false.
func (*Session) Next() (time.Duration, bool) { return 0, false }

// Forgo reports true.
func (*Session) Forgo() bool { return true }

// Failed reports false.
func (*Session) Failed() bool { return false }
