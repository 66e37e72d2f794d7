package supervisor

import (
	"slices"
	"time"
)

// probe stands in for the probe of a file that has only containers. An attempt succeeds if each of them is ready.
type probe struct {
	running  bool
	pause    time.Duration // after a failed attempt
	left     []*server     // that the attempt has yet to look at; empty between two attempts
	checking bool          // the first of them
}

// Probing reports whether the built-in probe has begun, and has not succeeded yet.
func (s *Supervisor) Probing() bool { return s.probe.running }

func (s *Supervisor) tickProbe(results []Result) {
	p := &s.probe
	if len(p.left) == 0 {
		p.left = slices.DeleteFunc(slices.Clone(s.servers), func(v *server) bool { return !v.Container || v.isDone() })
		s.emit(Effect{Kind: BeginAttempt})
	}
	for ; len(p.left) > 0; p.left, results = p.left[1:], nil {
		failure, known := s.probeServer(p.left[0], results)
		if !known {
			return
		}
		if failure != "" {
			p.left = nil
			s.emit(Effect{Kind: EndAttempt, Failure: failure})
			s.wake(Probe, s.now.Add(p.pause))
			return
		}
	}
	p.running = false
	s.emit(Effect{Kind: EndAttempt})
}

// probeServer returns what the watch knows of a server, or else asks for another tick. Under Policy.Estimates there is
// no watch, so the probe runs the check itself.
func (s *Supervisor) probeServer(v *server, results []Result) (failure string, known bool) {
	switch {
	case len(results) > 0:
		s.probe.checking = false
		return results[0].Failure, true
	case s.probe.checking:
	case s.Policy.Estimates:
		s.probe.checking = true
		s.emit(Effect{Kind: CheckReady, Task: Probe, Server: v.number})
		s.emit(Effect{Kind: TickNow, Task: Probe})
		return "", false
	case v.Ready || !s.required(v):
		return "", true
	case v.failure != "":
		return v.failure, true
	}
	s.wake(Probe, s.now.Add(s.Policy.Poll))
	return "", false
}
