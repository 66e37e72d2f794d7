package supervisor

import "time"

// Policy has all the times and counts of supervision.
type Policy struct {
	// Estimates is the engine rule RecoveryIsEstimated. No server is watched, so health checks run one after another, and
	// only a probe shows recovery. No exit is traced to a fault, so each uses up a restart, and no job is awaited.
	Estimates bool
	// KeepsLocks leaves blank lock files in place.
	KeepsLocks bool
	// Strict lets no restart policy excuse a crash. The server is restarted all the same.
	Strict bool

	Poll       time.Duration // between two looks at a check that runs
	FirstCheck time.Duration // from a start to its first check
	CheckLimit time.Duration // of the first attempt of a check; it doubles whenever an attempt exceeds it
	LoneCheck  time.Duration // the limit of an attempt that no other check waits for
	StayUp     time.Duration // a server may open its port before it finds that it cannot recover, so it must run this long

	// The first start.
	Start        time.Duration // the default limit of all of it
	ProbeAlone   time.Duration // how much of that a probe gets, which may need the clients
	Listen       time.Duration // for a container to open a port; it need not, as a worker often has a web server's image
	Job          time.Duration // for a service without a port to finish, before it counts as a server
	StartRetries int           // with Estimates, the exits under a restart policy that use up no restart
	StartPause   Backoff       // between two checks

	// Restarts.
	RestartDelay time.Duration
	Restarts     int           // after exits that nothing explains
	LateRestarts int           // how many of those are kept for after the faults
	Dependencies time.Duration // how long a held server, and the last of those restarts, wait for other servers
	SlowBoot     time.Duration // after it, the checks of a server that others wait for become rarer
	OutageDelay  Backoff       // before a restart that uses up none, during the faults
	RecoverDelay Backoff       // the same before and after them

	// After the faults.
	Grace         time.Duration // before the first check, so that broken connections are noticed
	RecoverPause  Backoff       // between two checks
	Probation     time.Duration // the most by which an exit lengthens StayUp, and how long a restarted worker is observed
	Recheck       time.Duration // after which the check of a worker is repeated; 0: it is not
	ProbePause    time.Duration // between two attempts of the built-in probe
	ProbeAttempts int           // that the default settle time allows a probe; the first may wait for all of its timeout
	Extension     time.Duration // the most that is added to the default settle time
	Overtime      time.Duration // how long a run goes on after that, to tell late from never
	GoOvertime    time.Duration // replaces Overtime for a probe in Go, whose attempts do not become rarer
	Hopeless      time.Duration // replaces Overtime if a whole role is down for good
}

// The restarts of every policy. Package sim exports them.
const (
	RestartDelay = time.Second
	MaxRestarts  = 8
)

// NewPolicy returns the policy for a settle time.
func NewPolicy(settle time.Duration, estimates bool) Policy {
	const ms, s = time.Millisecond, time.Second
	p := Policy{
		Estimates: estimates, Poll: 20 * ms, FirstCheck: 500 * ms, CheckLimit: 10 * s, LoneCheck: time.Minute, StayUp: 3 * s,

		Start: 3 * time.Minute, ProbeAlone: time.Minute, Listen: 20 * s, Job: 2 * time.Minute,
		StartRetries: 30, StartPause: Backoff{250 * ms, 5 * s, 4},

		RestartDelay: RestartDelay, Restarts: MaxRestarts, LateRestarts: 2, Dependencies: settle / 3, SlowBoot: 5 * s,
		OutageDelay: Backoff{s, time.Minute, 2}, RecoverDelay: Backoff{s, 30 * s, 4},

		Grace: s, RecoverPause: Backoff{500 * ms, 10 * s, 4}, Probation: 30 * s, Recheck: time.Minute, ProbePause: s, ProbeAttempts: 3,
		Extension: time.Minute, Overtime: max(3*time.Minute, 2*settle), GoOvertime: max(time.Minute, 2*settle), Hopeless: 2 * s,
	}
	if estimates {
		p.Overtime = time.Minute
	}
	return p
}

// Backoff is a pause that grows with the time since the first attempt, because each attempt costs the start of a program.
type Backoff struct {
	Least, Most time.Duration
	Divisor     int
}

// After returns the pause when attempts have failed for that long.
func (b Backoff) After(waited time.Duration) time.Duration {
	return min(max(b.Least, waited/time.Duration(b.Divisor)), b.Most)
}
