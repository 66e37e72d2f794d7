package logline

import (
	"regexp"
	"strings"
)

// ownFormats match the levels that count only in the format of their logger, because elsewhere they are ordinary words or
// numbers. They are those of syslog, nginx, Apache httpd, MySQL, pino, bunyan, logrus, .NET, Serilog and MongoDB.
var ownFormats = [...]struct {
	level   Level
	pattern *regexp.Regexp
}{
	{Fatal, anyOf(tagged("emerg|emergency|crit|dpanic"), numbered("60"), `^(FATA|PANI)\[`, `\.EMERGENCY: `)},
	{Failure, anyOf(tagged("alert|error"), numbered("50"), `^([\d:./TZ -]+ )?fail: `, `\.ALERT: `)},
	{Warning, anyOf(tagged("warn|warning"), numbered("40"))},
	{Routine, anyOf(tagged("note|notice|info|information|debug|verbose"), numbered("[123]0"),
		`^(DEBU|TRAC)\[`, `^([\d:./TZ -]+ )?(dbug|trce): `, ` VRB\]`, `\[System\] \[MY-`, `"s":"D\d?"`)},
}

// ownMarks has, in lower case, a part of every match of ownFormats. Most lines have none, and need no regular expression.
var ownMarks = []string{"[", "]", ": ", `"s":"`, "level", "severity", "@l"}

func anyOf(patterns ...string) *regexp.Regexp { return regexp.MustCompile(strings.Join(patterns, "|")) }

// tagged matches one of the names in brackets after a time, perhaps with a module, or as the value of a field.
func tagged(names string) string {
	return `(?i:(^|\d[\]Z]? +|: )\[(\w+:)?(` + names + `)\]|(level|levelname|severity|@l)"?[=:] ?"?(` + names + `)\b)`
}

func numbered(number string) string { return `"level": ?` + number + `[,}]` }

var color = regexp.MustCompile("\x1b\\[[0-9;]*m")

// LevelOf returns the level that a line names. That is the one in its logger's field, or else the first, so that an informational
// line which quotes an error is not one.
func LevelOf(line string) (_ Level, named bool) { return Levels{}.Of(line) }

func firstLevel(line string) (_ Level, named bool) {
	level, end := findLevel(line)
	head := line[:min(len(line), headBytes)]
	if end > 0 {
		head, named = line[:end-1], true
	}
	if !hasAny(head, ownMarks) {
		return level, named
	}
	for _, format := range ownFormats {
		if match := format.pattern.FindStringIndex(head); match != nil {
			level, named, head = format.level, true, head[:match[1]]
		}
	}
	return level, named
}

// Levels finds the levels of lines for a signature. The zero value is LevelOf.
type Levels struct {
	// CommonOnly leaves out colors and ownFormats, as the signatures of older plans do.
	CommonOnly bool
	// FirstWord takes the first word like a level, wherever a logger has its field, as the signatures of older plans do.
	FirstWord bool
}

// Of returns the level that a line names.
func (l Levels) Of(line string) (_ Level, named bool) {
	if l.CommonOnly {
		level, end := findLevel(line)
		return level, end > 0
	}
	if strings.Contains(line, "\x1b") {
		line = color.ReplaceAllLiteralString(line, "")
	}
	if level, end := l.field(line); end > 0 {
		return level, true
	}
	return firstLevel(line)
}

func (l Levels) field(line string) (_ Level, end int) {
	if l.FirstWord || l.CommonOnly {
		return Routine, 0
	}
	return findField(line)
}
