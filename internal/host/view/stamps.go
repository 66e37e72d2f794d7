package view

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A cache may note in its content when it was made. That time is not shifted, so no source seems newer. This file finds
// the runs that can have been misled in that way.

// stamp matches seconds since 1970, also with their fraction appended, and a date with a time of day.
var stamp = regexp.MustCompile(`\b([12]\d{9})(?:\d{3}){0,3}\b|\b(2\d{3}-\d\d-\d\d)[T ]\d\d:\d\d`)

// stampsIn returns the times that a text names, to the day or better.
func stampsIn(text string) (all []time.Time) {
	const shortest = len("1700000000")
	isOther := func(r rune) bool { return (r < '0' || r > '9') && !strings.ContainsRune("-:T ", r) }
	for word := range strings.FieldsFuncSeq(text, isOther) { // the pattern is too slow for whole files
		if word = strings.TrimSpace(word); len(word) < shortest {
			continue
		}
		for _, m := range stamp.FindAllStringSubmatch(word, -1) {
			if seconds, err := strconv.ParseInt(m[1], 10, 64); err == nil {
				all = append(all, time.Unix(seconds, 0))
			} else if day, err := time.Parse(time.DateOnly, m[2]); err == nil {
				all = append(all, day)
			}
		}
	}
	return all
}

// NoteOpened is called when a program opens a file that Show has described.
func (v *View) NoteOpened(name string) {
	if f := v.seen[name]; f != nil {
		f.isOpened = true
	}
}

// OutdatedCache returns the real path of a file that the run has read, that names about the time at which it was written, and
// that is older than another file of the run. It returns "" if there is none, or if the run has shown real times.
func (v *View) OutdatedCache() string {
	if v == nil || v.shiftDays == 0 {
		return ""
	}
	var newest int64
	for _, f := range v.seen {
		if !f.mode.IsDir() {
			newest = max(newest, f.modified)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(v.seen)) {
		f := v.seen[name]
		if f.isOpened && f.modified < newest && Within(name, Root) && slices.ContainsFunc(v.summarize(f.file).stamps, f.wasWrittenNear) {
			return f.file
		}
	}
	return ""
}

// wasWrittenNear allows for time zones, and for a cache that notes the time of its source.
func (f *seenFile) wasWrittenNear(stamp time.Time) bool {
	const day = 24 * time.Hour
	age := time.Unix(0, f.modified).Sub(stamp)
	return -day < age && age < 30*day
}
