package zootest

import "github.com/zoobreak/zoobreak/scenarios/settings"

// NoFaults injects no faults, whatever the world and the other options ask for. Seeds still vary latencies and the order of
// goroutines. Saved plans keep their faults.
func NoFaults() Option { return func(h *goTest) { h.settings.NoFaults = true } }

// Thorough makes every seed strong. A strong seed kills and pauses clients, and has what production can do over minutes: host names
// and failing lookups, a minority that stays away, slow threads and half-open connections. Later releases may add more.
func Thorough() Option { return Setting("with", settings.Thorough) }

// SlowThreads lets one thread of a program be late by tens of milliseconds while its others run, which shows races inside one
// process. See docs/threads.md.
func SlowThreads() Option { return Setting("with", settings.Threads) }

// Strict makes a finding of each note about the program, such as a program that gives up after a long outage.
func Strict() Option { return Setting("strict", "true") }

// KeepGoing runs all saved plans and seeds although some fail. Each distinct finding is shrunk, reported and saved.
func KeepGoing() Option { return func(h *goTest) { h.settings.KeepGoing = true } }

// Workers sets how many processes run seeds at once. The default is one for each processor.
func Workers(n int) Option {
	return func(h *goTest) {
		h.t.Helper()
		if n < 1 {
			h.t.Fatalf("zootest: Workers is %d; it must be at least 1", n)
		}
		h.settings.Workers = n
	}
}
