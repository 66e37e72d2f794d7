package testcache

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
)

// Recorder collects the inputs of a worker. It takes no lock and makes no system call, because those would be part of a run.
type Recorder struct {
	buckets [1 << 12]atomic.Pointer[entry]
	full    atomic.Pointer[entry] // set once a bucket has too many
}

type entry struct {
	access
	earlier *entry
}

const mostInBucket = 64

// Record takes an operation of go test's log.
func (r *Recorder) Record(op, name string) {
	hash := uint32(0)
	for i := range len(name) {
		hash = hash*31 + uint32(name[i])
	}
	bucket := &r.buckets[hash%uint32(len(r.buckets))]
	for {
		latest, n := bucket.Load(), 0
		for e := latest; e != nil; e, n = e.earlier, n+1 {
			if e.access == (access{op, name}) {
				return
			}
		}
		if n == mostInBucket {
			r.full.Store(latest)
			return
		}
		if bucket.CompareAndSwap(latest, &entry{access{op, name}, latest}) {
			return
		}
	}
}

// WriteLog writes the log that Relay reads. It leaves out the files outside the module that only a run has had.
func (r *Recorder) WriteLog(file, packageDir string) error {
	dir, err := os.Getwd()
	if err != nil || r.full.Load() != nil {
		return err
	}
	var log strings.Builder
	fmt.Fprintln(&log, "chdir", dir)
	module := moduleOf(packageDir)
	for i := range r.buckets {
		for e := r.buckets[i].Load(); e != nil; e = e.earlier {
			if e.op == "getenv" || !filepath.IsAbs(e.name) || within(e.name, module) || exists(e.name) {
				fmt.Fprintln(&log, e.op, strings.ReplaceAll(e.name, "\n", " "))
			}
		}
	}
	fmt.Fprintln(&log, "getenv", endMark)
	return os.WriteFile(file, []byte(log.String()), 0o600)
}

func exists(name string) bool {
	_, err := os.Lstat(name)
	return err == nil
}
