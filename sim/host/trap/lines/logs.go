package lines

import (
	"encoding/json"
	"regexp"
	"strconv"
	"strings"
)

// Finding a declaration in a line of a logger. A line counts only if the declaration is the logger's whole message. In
// doubt it does not: an ignored line is reported, and a misread one would be a false finding.

// marker is Prefix without its blank.
const marker = "zoobreak:"

// placement is where in a line the marker is.
type placement int

const (
	absent    placement = iota // there is none, or it ends another word
	inSource                   // in source code that a traceback or a shell's trace quotes
	inText                     // in the middle of other text
	delimited                  // it begins a message whose end is known
	prefixed                   // it begins a message that a logger's fields may follow
)

// logContext follows the lines that say how to read the next ones.
type logContext struct {
	inTraceback bool // the indented lines are Python's source code
	inCaptured  bool // pytest repeats the log of a test that has ended
	afterHeader bool // .NET's logger prints the message on the next line
}

var (
	sourceHeader = regexp.MustCompile(`^[ |]+File ".*", line \d+|^\S+:\d+: \w*Warning: `)
	dotnetHeader = regexp.MustCompile(`(?:^| )(?:trce|dbug|info|warn|fail|crit): \S+\[\d+\]$`)
)

// find takes every line of one stream, and returns the declaration in it without the marker.
func (c *logContext) find(line string) (text string, where placement) {
	indented := strings.HasPrefix(line, " ") || strings.HasPrefix(line, "\t")
	switch {
	case !strings.Contains(line, marker):
	case c.inCaptured || c.inTraceback && indented:
		where = inSource
	case c.afterHeader && strings.HasPrefix(strings.TrimLeft(line, " "), marker):
		text, where = afterMarker(line), delimited
	default:
		text, where = findInLine(line)
	}
	c.inTraceback = c.inTraceback && indented || (indented || strings.Contains(line, "Warning: ")) && sourceHeader.MatchString(line)
	c.inCaptured = c.inCaptured && !strings.HasPrefix(line, "===") || strings.HasPrefix(line, "---") && strings.Contains(line, "- Captured ")
	c.afterHeader = strings.HasSuffix(line, "]") && dotnetHeader.MatchString(line)
	return text, where
}

// afterMarker returns what follows the first marker. A logger that is named zoobreak adds another.
func afterMarker(line string) string {
	_, text, _ := strings.Cut(line, marker)
	return strings.TrimLeft(strings.TrimPrefix(strings.TrimLeft(text, " \t"), marker), " \t")
}

var (
	escapes = regexp.MustCompile(`\x1b\[[0-9;?]*[A-Za-z]`)
	// code matches what precedes the marker in a shell's trace, or in a line of a program.
	code = regexp.MustCompile(`^\+|\s\++ |\b(?:echo|printf|puts|say)(?:\s+(?:-\w+|\S*%s\S*|>&\d))*\s+\$?["']?$|\(\s*(?:\w+=)?[a-z$]{0,2}["'` + "`" + `]$`)
	// beforeQuoted matches what precedes a message between double quotes in logfmt, and in klog's format.
	beforeQuoted = regexp.MustCompile(`^[^\s(][^(]*\s(?:msg|message|event)="$|^(?:msg|message|event)="$|^[IWEF]\d{4} [^\]]*\] "$`)
	fieldsOnly   = regexp.MustCompile(`^(?:\s+[\w.@/-]+=.*)?\s*$`)
)

func findInLine(line string) (text string, where placement) {
	line = escapes.ReplaceAllLiteralString(line, "")
	before, _, found := strings.Cut(line, marker)
	if start := strings.Index(before, `{"`); start == 0 || start > 0 && isLoggerPrefix(before[:start]) || strings.HasPrefix(before, "{ ") {
		return findInJSON([]byte(line[strings.Index(before, "{"):]), 0)
	}
	text = afterMarker(line)
	word, _ := cut(text)
	switch {
	case !found:
		return "", absent
	case code.MatchString(before):
		return "", inSource
	case beforeQuoted.MatchString(before):
		return findQuoted(before, line[len(before)-1:])
	case isLoggerPrefix(before):
		return text, prefixed
	case declarations[word].parse == nil: // such as a path that ends in zoobreak, in an error message
		return "", absent
	}
	return "", inText
}

// findQuoted reads a message that begins with its opening quote. A lone msg="..." is an assignment in a script.
func findQuoted(before, rest string) (text string, where placement) {
	quoted, err := strconv.QuotedPrefix(rest)
	if after := rest[len(quoted):]; err != nil || !fieldsOnly.MatchString(after) || after == "" && !strings.Contains(before, " ") {
		return "", inText
	}
	message, _ := strconv.Unquote(quoted) // QuotedPrefix has checked it
	return afterMarker(strings.TrimRight(message, "\r\n")), delimited
}

// The keys under which JSON loggers put the message, or an object that has it.
var messageKeys = []string{"msg", "message", "Message", "MESSAGE", "event", "@message", "@m", "@mt", "M", "short_message", "body", "Body", "record", "fields", "log", "text"}

func findInJSON(object []byte, depth int) (text string, where placement) {
	var fields map[string]json.RawMessage
	if depth > 1 || json.Unmarshal(object, &fields) != nil {
		return "", inText
	}
	for _, key := range messageKeys {
		var message string
		if json.Unmarshal(fields[key], &message) != nil {
			text, where = findInJSON(fields[key], depth+1)
		} else if message = strings.TrimRight(escapes.ReplaceAllLiteralString(message, ""), "\r\n"); strings.HasPrefix(message, marker) {
			text, where = afterMarker(message), delimited
		}
		if where == delimited {
			return text, where
		}
	}
	return "", inText
}

var (
	level     = regexp.MustCompile(`^(?i:trace|debug|info|notice|warn|warning|error|severe|critical|fatal|log|trc|dbg|inf|wrn|err|ftl)$`)
	plainWord = regexp.MustCompile(`^[A-Za-z]+,?$`)
	// notAPrefix matches the start of a quoted or indented line, and the end of a word, an assignment or a comment's opening.
	notAPrefix = regexp.MustCompile(`^(?:\s*$|\s{4}|\t|>|E  |\s*\d+ \| .*[(=]|[\w.]*(?:Error|Exception): )|(?:[\w/.\\=(\[{,"']|(?:^|\s)(?:#|//|=) ?|[a-z]-)$`)
	// progress is what a test runner prints without ending the line.
	progress = regexp.MustCompile(`^(?:\S+\.py )?[.FEsx]*\.$`)
)

// isLoggerPrefix reports whether a text may be what a logger prints before a message: times, levels, names and separators.
// Two plain words in a row at its end are a sentence.
func isLoggerPrefix(text string) bool {
	if progress.MatchString(text) {
		return true
	}
	if notAPrefix.MatchString(text) || strings.Count(text, `"`)%2+strings.Count(text, "'")%2+strings.Count(text, "`")%2 > 0 {
		return false
	}
	words := strings.Fields(text)
	isPlain := func(i int) bool { return i < 0 || plainWord.MatchString(words[i]) && !level.MatchString(words[i]) }
	return !isPlain(len(words)-1) || !isPlain(len(words)-2)
}
