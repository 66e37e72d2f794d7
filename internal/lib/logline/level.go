package logline

import (
	"regexp"
	"slices"
	"strings"
)

// Level is how serious a line is.
type Level int

// The levels, in rising order.
const (
	Routine Level = iota
	Suspect       // no logger names it: the line only mentions a failure
	Warning
	Failure
	Fatal
)

// headBytes is how far into a line its level can be.
const headBytes = 140

// levelNames are in lower case.
var levelNames = map[string]Level{
	"trace": Routine, "trc": Routine, "debug": Routine, "dbg": Routine, "info": Routine, "inf": Routine, "notice": Routine, "log": Routine,
	"warning": Warning, "warn": Warning, "wrn": Warning,
	"error": Failure, "err": Failure, "erro": Failure, "severe": Failure,
	"fatal": Fatal, "ftl": Fatal, "panic": Fatal, "critical": Fatal, "crit": Fatal,
	"i": Routine, "w": Warning, "e": Failure, "f": Fatal, // glog and MongoDB
	"#": Warning, // Redis
}

var (
	// levelField matches where loggers put the level. Exactly one group is set.
	levelField = regexp.MustCompile(`^([IWEF])\d{4} \d\d:` + // glog
		`|^\d+:[A-Z] \d.*?\.\d{3} (#) ` + // Redis
		`|"s":"([IWEF])"` + // MongoDB
		`|(?i:\b(?:level|lvl|severity)"?[=:] ?"?([a-z]+))` +
		`|\b([A-Z]{3,8})\b` +
		`|[\[<\t]([A-Za-z]{3,8})[\]>\t]` +
		`|^([A-Za-z]{3,8})(?: error)?: `)
	failureWords = NewWords(`error|exception|fail|panic|cannot|can't|could not|couldn't|unable|unexpected|invalid|refus|denied|abort|expired|timed out|assert`)
	// harmless matches such words in an empty field or in a setting.
	harmless = regexp.MustCompile(`(?i)err(or)?s?"?[=:] ?"?(<nil>|nil|null|none|0\b)|\w+"?[=:] ?"?(on|off|false)\b`)
)

// findLevel returns the first of levelNames in a line, and where its field ends, or 0 without one.
func findLevel(line string) (_ Level, end int) {
	head := line[:min(len(line), headBytes)]
	if !mayNameLevel(head) {
		return Routine, 0
	}
	for _, match := range levelField.FindAllStringSubmatchIndex(head, -1) {
		group := slices.DeleteFunc(match[2:], func(at int) bool { return at < 0 })
		if level, known := levelNames[strings.ToLower(line[group[0]:group[1]])]; known {
			return level, match[1]
		}
	}
	return Routine, 0
}

// levelMarks has, in lower case, a part of every field with a level, except for that of glog.
var levelMarks = []string{
	"#", `"s":"`, "level", "lvl", "severity",
	"trace", "trc", "debug", "dbg", "inf", "notice", "log", "warn", "wrn", "err", "severe", "fatal", "ftl", "panic", "crit",
}

// mayNameLevel spares most lines without a level the search for levelField, which tries every position.
func mayNameLevel(head string) bool {
	likeGlog := len(head) > 5 && head[5] == ' ' && strings.Contains("IWEF", head[:1])
	return likeGlog || hasAny(head, levelMarks)
}

// MentionsFailure reports whether a line has a word such as "cannot" or "refused".
func MentionsFailure(line string) bool { return Mentions(line, failureWords) }

// Mentions reports whether a line has one of the words, other than in an empty field or in a setting.
func Mentions(line string, words Words) bool {
	return words.MatchString(line) && words.MatchString(harmless.ReplaceAllString(line, ""))
}
