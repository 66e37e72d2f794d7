package lines

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/logline"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

const (
	// recentLines is how many unindented lines may follow the error of a crash.
	recentLines = 40
	// lastMoment is how long before its end a program prints why it fails, unless it shuts down in between.
	lastMoment, shutdownTime = 100 * time.Millisecond, 5 * time.Second
	// recoveryLines is how many lines of each incarnation are searched for errors of storage.
	recoveryLines = 200
)

var (
	// epilogue matches the messages that follow an error, and say nothing about it.
	epilogue = regexp.MustCompile(`(?i)^(node\.js v|exit status|npm |note: run with)|^(abort|exit|shut|stopp|terminat)\w*( down| now)?\W*$|^\PL*$`)
	// badInput matches a complaint about data that has none of the usual words of a failure.
	badInput = regexp.MustCompile(`\b(Bad|Wrong|Corrupt\w*|Malformed|Truncated) `)
	// fatalWords mark a fatal error in a line without a level.
	fatalWords    = regexp.MustCompile(`(?i)\bfatal\b|\bpanic(ked)?\b|\bassertion\b.*\bfailed`)
	storageWords  = []string{"disk", "file", "wal ", "wal:", "journal", "segment", "snapshot", "checkpoint", "corrupt", "torn", "checksum", "crc"}
	damageWords   = regexp.MustCompile(`(?i)corrupt|\btorn\b|(checksum|crc\w*) (mismatch|error|fail)|(bad|invalid|wrong) (checksum|crc)`)
	networkWords  = regexp.MustCompile(`(?i)connect|socket|stream|\bpeer|\bsend|receiv|timed? ?out`)
	javaThread    = regexp.MustCompile(`^Exception in thread ".*?" `)
	warningWord   = regexp.MustCompile(`\bWARN(ING)?\b|[wW]arning:`)
	goStackHeader = regexp.MustCompile(`^goroutine \d+ .*\]:$`)
	goStackLine   = regexp.MustCompile(`^(\t|created by |\S+\(.*\)$)`)
	// codeField matches the code of an error as Node.js prints it. Its own codes, such as ERR_ASSERTION, are too broad, and do not match.
	codeField = regexp.MustCompile(`^  code: '([0-9A-Z]+|ER_\w+)',?$`)
)

// Errors finds the errors in the output of all incarnations of a program. The zero value is ready for use.
type Errors struct {
	Levels logline.Levels

	incarnation int
	count       int       // of its lines
	recent      []printed // the latest of them
	inGoStack   bool      // whose functions are not indented

	usual   []string // the shapes of the errors of storage in the first incarnation, which no crash has caused
	storage history.StorageError
}

type printed struct {
	text    string
	isError bool // it was written to standard error
	at      clock.Instant
	code    string // from the indented lines below it
}

// Read takes the next line of output. Incarnations count from 1.
func (e *Errors) Read(text string, isError bool, incarnation int, at clock.Instant) {
	if incarnation != e.incarnation {
		e.incarnation, e.count, e.recent, e.inGoStack = incarnation, 0, nil, false
	}
	e.inGoStack = goStackHeader.MatchString(text) || e.inGoStack && goStackLine.MatchString(text)
	if e.inGoStack {
		return
	}
	// Frames of stacks and fields of dumped objects are indented. So is the message of an exception in C++.
	text = strings.TrimPrefix(text, "  what():  ")
	if text == "" || text[0] == ' ' || text[0] == '\t' {
		if m := codeField.FindStringSubmatch(text); m != nil && len(e.recent) > 0 {
			e.recent[len(e.recent)-1].code = m[1]
		}
		return
	}
	e.recent = append(e.recent[max(0, len(e.recent)-recentLines):], printed{text: text, isError: isError, at: at})
	e.count++
	if e.count <= recoveryLines && !e.storage.Fatal {
		e.readStorageError(text, at)
	}
}

func (e *Errors) readStorageError(text string, at clock.Instant) {
	lower := strings.ToLower(text)
	has := func(word string) bool { return strings.Contains(lower, word) }
	if !slices.ContainsFunc(storageWords, has) { // most lines need no regular expression
		return
	}
	level, named := e.Levels.Of(text)
	if named && level == logline.Routine {
		return
	}
	level = e.severity(text)
	if !damageWords.MatchString(text) && (level == logline.Routine || networkWords.MatchString(text)) {
		return
	}
	switch message := e.messageOf(text); {
	case e.incarnation == 1:
		e.usual = append(e.usual, logline.Shape(message))
	case slices.Contains(e.usual, logline.Shape(message)):
	case e.storage.Message == "" || level == logline.Fatal:
		e.storage = history.StorageError{At: at, Message: message, Fatal: level == logline.Fatal}
	}
}

// OfStorage returns the first fatal error of storage after a restart, or else the first of any level. Its Server is not set.
func (e *Errors) OfStorage() (_ history.StorageError, found bool) {
	return e.storage, e.storage.Message != ""
}

// OfCrash returns the error with which an incarnation ends now, or "" if it has printed none. Cause is that of its Reader.
// A signal can strike at any time, so then a line counts only if it has just been printed, and states a failure.
func (e *Errors) OfCrash(cause history.ProcessFailure, bySignal bool, incarnation int, now clock.Instant) string {
	if incarnation != e.incarnation {
		return ""
	}
	states := func(p printed) bool {
		return e.severity(p.text) >= logline.Failure || cause.Exception != "" && strings.HasPrefix(p.text, cause.Message)
	}
	mentions := func(p printed) bool {
		return e.severity(p.text) == logline.Suspect || !bySignal && badInput.MatchString(p.text)
	}
	isPlain := func(p printed) bool {
		_, named := e.Levels.Of(p.text)
		return !bySignal && p.isError && !named
	}
	for _, fits := range []func(printed) bool{states, mentions, isPlain} {
		if message := e.latest(now.Add(-lastMoment), fits); message != "" {
			return message
		}
	}
	if bySignal {
		return ""
	}
	return e.latest(now.Add(-shutdownTime), states)
}

// After returns a line that follows a result of OfCrash and explains the crash better, or "". A warning gives way to any
// later complaint. An error gives way to the last one, if the program ran on between them.
func (e *Errors) After(message string) string {
	i := len(e.recent) - 1
	for i >= 0 && e.messageOf(e.recent[i].text) != message {
		i--
	}
	if i < 0 {
		return ""
	}
	first, rest := e.recent[i], Errors{Levels: e.Levels, recent: e.recent[i+1:]}
	level, _ := e.Levels.Of(first.text)
	harmless := e.severity(first.text) < logline.Failure && (level == logline.Warning || warningWord.MatchString(first.text))
	return rest.latest(first.at, func(p printed) bool {
		level, named := e.Levels.Of(p.text)
		switch {
		case warningWord.MatchString(p.text) || named && level == logline.Routine:
			return false
		case harmless:
			return !named && p.isError || named && warningWord.MatchString(first.text)
		}
		return !named && p.isError && p.at > first.at && e.severity(first.text) < logline.Fatal && logline.MentionsFailure(p.text)
	})
}

// CodeOf returns the code that was printed with a result of OfCrash, or "".
func (e *Errors) CodeOf(message string) string {
	for _, p := range slices.Backward(e.recent) {
		if e.messageOf(p.text) == message {
			return p.code
		}
	}
	return ""
}

// latest returns the message of the latest line that fits. One that ends with a colon continues in the next line.
// A banner between asterisks is only a heading, so the last line is added to it.
func (e *Errors) latest(since clock.Instant, fits func(printed) bool) string {
	for i, p := range slices.Backward(e.recent) {
		if p.at < since || !fits(p) || epilogue.MatchString(e.messageOf(p.text)) {
			continue
		}
		if strings.HasSuffix(p.text, ":") && i+1 < len(e.recent) {
			return e.messageOf(p.text + " " + e.recent[i+1].text)
		}
		if strings.HasSuffix(p.text, "***") && i+1 < len(e.recent) {
			return e.messageOf(strings.Trim(p.text, "* ") + ": " + e.recent[len(e.recent)-1].text)
		}
		return e.messageOf(p.text)
	}
	return ""
}

// severity is the level that a line names, or else the one that its words suggest.
func (e *Errors) severity(text string) logline.Level {
	switch level, named := e.Levels.Of(text); {
	case named && level != logline.Warning:
		return level
	case !named && fatalWords.MatchString(text):
		return logline.Fatal
	case logline.MentionsFailure(text):
		return logline.Suspect
	}
	return logline.Routine
}

func (e *Errors) messageOf(text string) string {
	if !firstLine.MatchString(text) {
		text = e.Levels.Message(text)
	}
	text = javaThread.ReplaceAllLiteralString(text, "")
	return printable.Clip(text, maxMessage, "")
}
