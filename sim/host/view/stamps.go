package view

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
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

// OutdatedCache returns the real path of a file that the run has read, that may name the time at which it was written, and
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
	for _, name := range sorting.Keys(v.seen) {
		f := v.seen[name]
		if f.isOpened && f.modified < newest && v.mayHaveStamp(name, f) {
			return f.file
		}
	}
	return ""
}

// mayHaveStamp holds for all binary data of the project, such as an archive or a database, because a time has too many encodings.
func (v *View) mayHaveStamp(name string, f *seenFile) bool {
	if !Within(name, Root) {
		return false
	}
	s := v.summarize(f.file)
	if !s.isBinaryData {
		return slices.ContainsFunc(s.stamps, f.wasWrittenNear)
	}
	isOwn := Within(name, v.project) && libraryOf(name) == ""
	return isOwn && !slices.Contains(timelessFormats, path.Ext(name))
}

// timelessFormats are code, keys and pictures. No program compares a time in them with that of a source, except Python, whose
// bytecode is adapted.
var timelessFormats = []string{".class", ".jar", ".pyc", ".a", ".dll", ".beam", ".wasm", ".jks", ".p12", ".der", ".png", ".jpg", ".ico"}

func isBinaryData(content []byte) bool {
	return bytes.IndexByte(content, 0) >= 0 && !bytes.HasPrefix(content, []byte("\x7fELF"))
}

// wasWrittenNear allows for time zones, and for a cache that notes the time of its source.
func (f *seenFile) wasWrittenNear(stamp time.Time) bool {
	const day = 24 * time.Hour
	age := time.Unix(0, f.modified).Sub(stamp)
	return -day < age && age < 30*day
}
