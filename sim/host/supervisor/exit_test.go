package supervisor

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestTheClassOfAnExit(t *testing.T) {
	var (
		plain  = Spec{DependsOn: []int{db}}
		always = Spec{DependsOn: []int{db}, OnFailure: true, Always: true}
		job    = Spec{DependsOn: []int{db}, MayFinish: true}
		failed = Exit{Code: 1}
		down   = &recorded.Absence{Server: db, How: howDown}

		nothing   = func(*world) {}
		outage    = func(w *world) { w.kill(db) }
		elsewhere = func(w *world) { w.kill(other) }
		starting  = func(w *world) { w.notify(StartBegan, 0) }
		strict    = func(w *world) { w.kill(db); w.Policy.Strict = true }
		former    = func(w *world) { w.kill(db); w.Policy.Estimates = true }
		ownLease  = func(w *world) { w.reboot(app); w.dial(Connected) }
	)
	for name, c := range map[string]struct {
		spec   Spec
		before func(*world)
		exit   Exit
		want   Ruling
	}{
		"an error":                   {plain, nothing, failed, Ruling{Class: Crash}},
		"told to stop":               {plain, nothing, Exit{Signal: 15, Requested: true}, Ruling{Class: Expected}},
		"a disk error":               {plain, nothing, Exit{Code: 1, DiskFailed: true}, Ruling{Class: Expected}},
		"a server returns":           {plain, nothing, Exit{}, Ruling{Class: Return}},
		"an outage without a policy": {plain, outage, failed, Ruling{Class: Crash, Away: down}},
		"an outage with a policy":    {always, outage, failed, Ruling{Class: Crash, Away: down, ByPolicy: true}},
		"its own stale lease":        {always, ownLease, failed, Ruling{Class: Crash, ByPolicy: true}},
		"all checks":                 {always, strict, failed, Ruling{Class: Crash, Away: down}},
		"an older engine":            {always, former, failed, Ruling{Class: Crash}},
		"a policy without a fault":   {always, nothing, failed, Ruling{Class: Crash}},
		"an unrelated fault":         {always, elsewhere, failed, Ruling{Class: Crash}},
		"a segmentation fault":       {always, outage, Exit{Signal: 11}, Ruling{Class: Crash}},
		"one below a shell":          {always, outage, Exit{Code: 139}, Ruling{Class: Crash}},
		"before its database is up":  {always, starting, failed, Ruling{Class: TooEarly}},
		"a periodic task":            {always, nothing, Exit{}, Ruling{Class: Cycle}},
		"a job":                      {job, elsewhere, Exit{}, Ruling{Class: JobDone}},
		"a job that has listened":    {job, nothing, Exit{Listened: true}, Ruling{Class: Return}},
		"a service shuts down":       {Spec{DependsOn: []int{db}, StaysDown: true}, outage, Exit{}, Ruling{Class: GaveUp, Away: down}},
		"a worker loses its queue":   {job, outage, Exit{}, Ruling{Class: GaveUp, Away: down}},
	} {
		w := runningWorld(Spec{}, c.spec, Spec{})
		c.before(w)
		assert.Equal(t, c.want, w.exit(app, c.exit), name)
	}
}

func TestWhatARestartedServerHasMissed(t *testing.T) {
	for name, c := range map[string]struct {
		then    func(*world)
		how     string
		atStart bool
	}{
		"it is refused":            {func(w *world) { w.dial(Refused) }, howRefused, true},
		"it is refused for long":   {func(w *world) { w.runUntil(300); w.dial(Refused) }, howRefused, true},
		"the name is unknown":      {func(w *world) { w.kill(db); w.dial(Unresolved) }, howUnresolved, true},
		"a partition":              {func(w *world) { w.isolate(db); w.runUntil(40) }, howUnreachable, true},
		"a long recovery":          {func(w *world) { w.runUntil(300); w.dial(Connected) }, howStarting, true},
		"the database was ready":   {func(w *world) { w.heal(); w.runUntil(20); w.dial(Connected) }, howDisturbed, false},
		"it has worked":            {func(w *world) { w.dial(Connected); w.runUntil(20) }, howDisturbed, false},
		"it loses its connection":  {func(w *world) { w.dial(Connected); w.runUntil(11); w.kill(db) }, howDown, false},
		"it has not tried to dial": {func(*world) {}, howDisturbed, false},
	} {
		w := runningWorld(Spec{Remote: true, Thorough: true}, Spec{DependsOn: []int{db}})
		w.reboot(db)
		w.reboot(app)
		c.then(w)
		assert.Equal(t, &recorded.Absence{Server: db, How: c.how, AtStart: c.atStart}, w.exit(app, Exit{Code: 1}).Away, name)
	}
}

func TestADependencyNeedNotBeDeclaredOrDirect(t *testing.T) {
	w := runningWorld(Spec{DependsOn: []int{other}}, Spec{OnFailure: true}, Spec{})
	w.dial(Connected)
	w.kill(other)
	assert.Equal(t, Ruling{Away: &recorded.Absence{Server: other, How: howDown}, ByPolicy: true}, w.exit(app, Exit{Code: 1}))
}

func TestWhichBlankFilesAreLocks(t *testing.T) {
	for _, c := range []struct {
		file BlankFile
		line string
		lock bool
	}{
		{BlankFile{"/d/server.pid", 0}, "cannot use server.pid", true},
		{BlankFile{"/run/.s.PGSQL.5432.lock", 0}, `FATAL:  lock file "/var/run/.s.PGSQL.5432.lock" is empty`, true},
		{BlankFile{"/run/mysqld.sock.lock", 0}, "Unix socket lock file is empty /run/mysqld.sock.lock.", true},
		{BlankFile{"/d/owner", 0}, "invalid pidfile: owner", true},
		{BlankFile{"/d/LOCK", 6}, "cannot take /d/LOCK", true},
		{BlankFile{"/d/app.lock", 0}, "app.lock exists: already running", false},
		{BlankFile{"/d/blocks", 0}, "[pid 7] /d/blocks is empty", false},
		{BlankFile{"/d/base/2613", 0}, `[2613] FATAL:  lock file "x.lock" is empty`, false},
	} {
		w := runningWorld(Spec{})
		x := Exit{Code: 1, Output: []string{c.line}, Blank: []BlankFile{c.file}}
		assert.Equal(t, Crash, w.exit(db, x).Class, "without a fault")
		w.reboot(db)
		assert.Equal(t, c.lock, w.exit(db, x) == Ruling{Class: BlankLock, Lock: c.file.Path}, c.line)
		w.Policy.KeepsLocks = true
		assert.Equal(t, Crash, w.exit(db, x).Class, "with all checks")
	}
}

func TestOnlyOneExitIsExcusedAfterTheRecovery(t *testing.T) {
	w := runningWorld(Spec{}, Spec{DependsOn: []int{db}, Container: true, OnFailure: true})
	w.reboot(db)
	w.heal()
	assert.Empty(t, w.complaints())
	assert.True(t, w.exit(app, Exit{Code: 1}).ByPolicy)
	w.runUntil(20)
	assert.Equal(t, Ruling{Class: Crash}, w.exit(app, Exit{Code: 1}))
}

func TestAServiceStaysDownAfterItsLastRetry(t *testing.T) {
	w := runningWorld(Spec{}, Spec{DependsOn: []int{db}, OnFailure: true, MaxRetries: 1})
	w.kill(db)
	w.reboot(app)
	assert.True(t, w.exit(app, Exit{Code: 1}).ByPolicy, "a fault uses up no retry")
	w.runUntil(300)
	assert.Equal(t, GaveUp, w.exit(app, Exit{Code: 1}).Class)
	assert.Contains(t, w.LeftDown()[0], "after retry 1 of 1")
}
