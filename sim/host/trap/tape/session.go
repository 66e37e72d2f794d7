//go:build linux && (amd64 || arm64)

package tape

import (
	"bytes"
	"errors"
	"hash/maphash"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// Session is one run's use of a tape. A nil Session has none: everything goes to real processes.
type Session struct {
	cache    *Cache
	key      Key
	shared   time.Duration // see Cache.Sessions
	mode     mode
	why      string    // it has failed
	tape     reel      // what has been recorded, or is left to play
	snapshot *snapshot // that is played, or that the processes are copies of

	groups  []*Group
	files   []*memory
	threads uint64 // the number of the latest

	branched bool       // the start-up is over
	boots    []*Session // of the run's restarts
	boot     bootOf
}

type mode uint8

const (
	live      mode = iota // the tape is over
	recording             // real processes answer, and the tape grows
	playing               // the tape answers
	failed                // nothing answers, and the run is worthless
)

// maxTape bounds the bytes of a tape.
const maxTape = 256 << 20

// ErrFailed is returned for the threads of a session that has Failed.
var ErrFailed = errors.New("the run cannot use its snapshot")

func (c *Cache) record(key Key, shared time.Duration) *Session {
	return &Session{cache: c, key: key, shared: shared, mode: recording}
}

func (c *Cache) play(x *snapshot, shared time.Duration) *Session {
	return &Session{cache: c, key: x.key, shared: shared, mode: playing, tape: x.tape, snapshot: x, why: "the start-up differed from that of the snapshot"}
}

// Failed reports whether the run must be repeated with the next session. It is asked when the tape should have ended, and after
// the last restart.
func (s *Session) Failed() bool {
	_, byBoot := s.bootFailure()
	return byBoot || s.is(failed) || s.is(playing)
}

func (s *Session) is(m mode) bool { return s != nil && s.mode == m }

// taping reports whether questions need their checksums.
func (s *Session) taping() bool { return s != nil && s.mode != live }

// refuse ends a recording, and lets the run go on.
func (s *Session) refuse(why string) {
	if why = "no snapshot can be made: " + why; s.isBoot() {
		s.cache.use.WhyNoBoot = why
	} else if s.snapshot == nil { // a run without a checkpoint has lost nothing
		s.cache.use.Why = why
	}
	s.mode, s.tape = live, reel{}
}

// ask begins an entry of the tape, and reports whether the real process is to answer. Calls of keep follow, for the answer.
func (s *Session) ask(what string, arguments ...uint64) (real bool) {
	if !s.taping() {
		return true
	}
	sum := rng.HashString(what)
	for _, a := range arguments {
		sum = rng.Mix(sum, a)
	}
	recorded := sum
	if keep(s, &recorded); recorded != sum {
		s.mode = failed
	}
	return s.mode == recording || s.mode == live
}

// keepBytes records b, or fills it from the tape.
func (s *Session) keepBytes(b []byte) {
	switch {
	case s.is(recording) && s.tape.size+len(b) > maxTape:
		s.refuse("the start-up is too long to record")
	case s.is(recording):
		s.tape.write(b)
	case s.is(playing) && s.tape.size < len(b):
		s.mode = failed
	case s.is(playing):
		s.tape.read(b)
	}
}

var zeroBlock [512]byte

// keepSparse is keepBytes for a program's data. It leaves out blocks of zeros, with which databases fill new files and pages.
func (s *Session) keepSparse(b []byte) {
	for ; s.taping() && len(b) >= len(zeroBlock); b = b[len(zeroBlock):] {
		block := b[:len(zeroBlock)]
		isZero := s.is(recording) && bytes.Equal(block, zeroBlock[:])
		if keep(s, &isZero); isZero {
			clear(block)
		} else {
			s.keepBytes(block)
		}
	}
	s.keepBytes(b)
}

// keep is keepBytes for a value that has no pointers.
func keep[T comparable](s *Session, v *T) { s.keepBytes(bytesOf(v)) }

// keepAll is keep for a slice, whose length is part of the answer.
func keepAll[T comparable](s *Session, all *[]T) {
	n := len(*all)
	if keep(s, &n); s.is(playing) {
		*all = make([]T, n)
	}
	s.keepBytes(child.Bytes(*all))
}

func bytesOf[T comparable](v *T) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(v)), unsafe.Sizeof(*v))
}

var seed = maphash.MakeSeed()

// sumOf is the checksum of an argument. It is 0 if nobody needs it.
func sumOf[T comparable](s *Session, v T) uint64 {
	if !s.taping() {
		return 0
	}
	return maphash.Comparable(seed, v)
}

func (s *Session) sumOfBytes(b []byte) uint64 {
	if !s.taping() {
		return 0
	}
	return maphash.Bytes(seed, b)
}

func (s *Session) sumOfStrings(all []string) (sum uint64) {
	for _, text := range all {
		sum = rng.Mix(sum+1, sumOf(s, text))
	}
	return sum
}
