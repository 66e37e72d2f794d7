package lines

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Prefix begins a line that is a declaration.
const Prefix = "zoobreak: "

// Pattern turns the lines that match into a declaration.
type Pattern struct {
	match   *regexp.Regexp
	declare string
}

// NewPattern takes a regular expression, and a declaration without Prefix in which $1 or ${name} stands for a group.
func NewPattern(match, declare string) (Pattern, error) {
	re, err := regexp.Compile(match)
	if err != nil {
		return Pattern{}, fmt.Errorf("match: %w", err)
	}
	declare = strings.TrimPrefix(declare, Prefix)
	if word, _ := cut(declare); declarations[word].parse == nil {
		return Pattern{}, fmt.Errorf("declare: %w", unknown(word))
	}
	for _, reference := range groupReference.FindAllStringSubmatch(declare, -1) {
		if name := strings.Trim(reference[1], "{}"); name != "$" && !hasGroup(re, name) {
			return Pattern{}, fmt.Errorf("declare: match has no group %s; write ${1} if a letter follows, and $$ for a dollar sign", reference[0])
		}
	}
	return Pattern{re, declare}, nil
}

var groupReference = regexp.MustCompile(`\$(\$|\{\w+\}|\w+)`)

func hasGroup(re *regexp.Regexp, name string) bool {
	for i, n := range re.SubexpNames() {
		if name == n || name == fmt.Sprint(i) {
			return true
		}
	}
	return false
}

// Line is what a line of output means.
type Line struct {
	IsOutput bool // it is no declaration itself
	Requests []record.Request
	Failure  *history.ProcessFailure
}

// Reader reads the output of one incarnation.
type Reader struct {
	patterns    []Pattern
	paths       Paths // may be nil
	isServer    bool
	noJobs      bool
	strictSDK   bool
	leases      map[string]*record.Lease // by arguments.leaseID
	operations  map[string]*record.Call  // that are under way, by their ids
	callers     map[string]*caller
	attempts    map[attemptKey]*record.Attempt // that are under way
	lastProcess int
	trace       trace

	bareOnly           bool
	ofOutput, ofErrors logContext
	last               string // the latest declaration, until it has been repeated
	lastFrom           origin

	keepsOlder    bool // see KeepOlderValues
	declaredPaths map[string]bool

	tally    *tally
	recorded map[evaluation]bool
}

// NewReader returns the Reader of a first incarnation. Only a server may make the declarations of servers.
func NewReader(patterns []Pattern, isServer bool) *Reader {
	r := &Reader{patterns: patterns, isServer: isServer, callers: map[string]*caller{}, tally: newTally(), recorded: map[evaluation]bool{}}
	r.attempts = map[attemptKey]*record.Attempt{}
	r.leases, r.operations = map[string]*record.Lease{}, map[string]*record.Call{}
	r.catalog()
	return r
}

// IgnoreLoggers makes only those declarations count that begin their line.
func (r *Reader) IgnoreLoggers() { r.bareOnly = true }

// RequireStrictSDK makes only those records of an Antithesis SDK count that have exactly the documented format.
func (r *Reader) RequireStrictSDK() { r.strictSDK = true }

// RefuseJobs makes "done" a mistake, because nothing would check it.
func (r *Reader) RefuseJobs() { r.noJobs = true }

// Next returns the Reader of the next incarnation.
func (r *Reader) Next() *Reader {
	next := NewReader(r.patterns, r.isServer)
	next.lastProcess, next.tally, next.bareOnly, next.noJobs = r.lastProcess, r.tally, r.bareOnly, r.noJobs
	next.strictSDK, next.paths, next.keepsOlder = r.strictSDK, r.paths, r.keepsOlder
	return next
}

// Read takes the next line, without its end. IsError says that it was written to standard error.
func (r *Reader) Read(text string, isError bool) (line Line) {
	// A missing blank must not turn a declaration into output, which would silently test nothing.
	if rest, declares := strings.CutPrefix(text, marker); declares {
		if rest = strings.TrimLeft(rest, " \t"); !r.repeats(rest, origin{isError: isError}) {
			r.mustDeclare(rest, &line)
		}
		return line
	}
	context := &r.ofOutput
	if line.IsOutput = true; isError {
		r.trace.read(text)
		context = &r.ofErrors
	} else if r.isServer {
		r.trace.readLog(text)
	}
	logged, where := context.find(text)
	for _, p := range r.patterns {
		if declaration, matches := r.applyPattern(p, text); matches {
			r.mustDeclare(declaration, &line)
			where = absent // the pattern says what the line means
		}
	}
	r.readLogged(text, logged, where, origin{logged: true, isError: isError}, &line)
	return line
}

func (r *Reader) mustDeclare(text string, line *Line) {
	if err := r.declare(text, line); err != nil {
		line.Failure = &history.ProcessFailure{Kind: history.BadDeclaration, Message: fmt.Sprintf("%.100q: %v", Prefix+text, err)}
	}
}

// declare adds the meaning of a declaration to the line. One with a mistake only ends what it may have replaced.
func (r *Reader) declare(text string, line *Line) error {
	word, rest := cut(text)
	isEscaped := word == escaped
	if isEscaped {
		word, rest = cut(rest)
	}
	d, isPlain := declarations[word]
	if isEscaped && !isPlain {
		d = onlyEscaped[word]
	}
	switch {
	case d.parse == nil:
		return unknown(word)
	case d.ofServer && !r.isServer:
		return fmt.Errorf("only a server can declare %s", word)
	case word == "done" && r.noJobs:
		return errors.New(`nothing checks done without a workload of the kind "jobs"`)
	case word == "fail":
		line.Failure = &history.ProcessFailure{Kind: history.DeclaredFailure, Message: strings.TrimSpace(rest)}
		r.tally.kinds[word]++
		return nil
	}
	a := &arguments{reader: r, rest: rest, escaped: isEscaped}
	q := d.parse(a)
	switch a.check(a.valid(), "it has too many words"); {
	case a.err != nil:
		r.withdraw(text, line)
		return fmt.Errorf("%w; write: %s", a.err, strings.TrimSpace(word+" "+d.usage))
	case a.assertion != nil:
		r.assert(*a.assertion, line)
	default:
		line.Requests = append(line.Requests, q)
		r.notePath(word, rest)
		r.tally.kinds[word]++
	}
	return nil
}

// Raised returns the stack of the exception in Cause, if that is of Java or Python.
func (r *Reader) Raised() *Thread { return &Thread{Stack: r.trace.stack, format: r.trace.format} }

// Cause returns what the program last wrote about a failure.
func (r *Reader) Cause() history.ProcessFailure { return r.trace.failure }

// Exceptions counts those that the program has printed.
func (r *Reader) Exceptions() int { return r.trace.exceptions }
