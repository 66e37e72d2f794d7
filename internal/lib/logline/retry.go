package logline

import "regexp"

var retryWords = regexp.MustCompile(`(?i)\bretrying|\bwill retry|\bretry(ing)? (in |#?\d)|\btrying again|\bwill try again|\breconnecting|\b(attempt|try|retries)[ =:#]+\d`)

// SaysRetry reports whether a line says that its program tries something again.
func SaysRetry(line string) bool { return retryWords.MatchString(line) }
