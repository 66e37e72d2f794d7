package lines

import (
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/wordline"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

type declaration struct {
	usage    string
	ofServer bool
	parse    func(a *arguments) record.Request
}

func step(s record.Step) record.Request { return &record.Task{Step: s} }

var declarations = map[string]declaration{
	"acquiring":      {usage: "[LOCK]", parse: func(a *arguments) record.Request { return step(record.Acquiring{Lock: a.word()}) }},
	"acquired":       {usage: "[LOCK] [TOKEN [SESSION]]", parse: func(a *arguments) record.Request { return step(a.acquired(false)) }},
	"acquire-failed": {usage: "[REASON]", parse: func(a *arguments) record.Request { return step(record.AcquireFailed(a.failure())) }},
	"phantom":        {usage: "[REASON]", parse: func(a *arguments) record.Request { return step(record.Phantom{Reason: a.all()}) }},
	"releasing":      {usage: "[LOCK]", parse: func(a *arguments) record.Request { return step(record.Releasing(a.target())) }},
	"released":       {usage: "[LOCK]", parse: func(a *arguments) record.Request { return step(record.Released(a.target())) }},
	"release-failed": {usage: "[REASON]", parse: func(a *arguments) record.Request { return step(record.ReleaseFailed(a.failure())) }},
	"lease":          {usage: "TTL", parse: parseLease},
	"lease-granted":  {parse: parseLeaseGranted},

	"acquired-shared": {usage: "[LOCK] [TOKEN [SESSION]]", parse: func(a *arguments) record.Request { return step(a.acquired(true)) }},
	"permits":         {usage: "LOCK N", parse: parsePermits},

	"leading":     {usage: "PATH [TOKEN]", parse: parseLeading},
	"not-leading": {usage: "PATH", parse: func(a *arguments) record.Request { return record.NotLeading{Path: a.required()} }},
	"registered":  {usage: "PATH", parse: func(a *arguments) record.Request { return record.Registered{Path: a.required()} }},
	"retract":     {usage: "PATH", parse: func(a *arguments) record.Request { return record.Retract{Path: a.required()} }},
	"missing":     {usage: "PATH", parse: func(a *arguments) record.Request { return record.ViewMissing{Path: a.required()} }},
	"view":        {usage: "PATH DATA", parse: func(a *arguments) record.Request { return record.View{Path: a.required(), Data: a.all()} }},
	"children":    {usage: "PATH NAMES", parse: parseChildren},

	"arrived":      {usage: "BARRIER PARTIES", parse: parseArrived},
	"passed":       {usage: "BARRIER", parse: parseFlow(factkind.DeclaredPassed)},
	"leaving":      {usage: "BARRIER", parse: parseFlow(factkind.DeclaredLeaving)},
	"left":         {usage: "BARRIER", parse: parseFlow(factkind.DeclaredLeft)},
	"enqueuing":    {usage: "QUEUE ITEM", parse: parseItem(factkind.DeclaredEnqueuing)},
	"enqueued":     {usage: "QUEUE ITEM", parse: parseItem(factkind.DeclaredEnqueued)},
	"processed":    {usage: "QUEUE ITEM", parse: parseItem(factkind.DeclaredProcessed)},
	"at-most-once": {usage: "QUEUE", parse: parseFlow(factkind.DeclaredAtMostOnce)},

	"read":   {usage: "COUNTER [TOKEN]", parse: func(a *arguments) record.Request { return a.fenced(record.Access{Name: a.required()}) }},
	"write":  {usage: "COUNTER VALUE [TOKEN]", parse: parseWrite},
	"call":   {usage: "THREAD get KEY, call THREAD put KEY VALUE or call THREAD NAME [JSON]", parse: parseCall},
	"return": {usage: "THREAD ok|fail|unknown [RESULT]", parse: parseReturn},
	"done":   {usage: "JOB", parse: parseDone},
	"fail":   {usage: "MESSAGE", parse: func(*arguments) record.Request { return nil }}, // Reader.declare takes it

	"always":      {usage: "NAME true|false [DETAILS]", parse: parseAssertion(outcome.Always)},
	"sometimes":   {usage: "NAME true|false [DETAILS]", parse: parseAssertion(outcome.Sometimes)},
	"reachable":   {usage: "NAME [DETAILS]", parse: parseAssertion(outcome.Reachable)},
	"unreachable": {usage: "NAME [DETAILS]", parse: parseAssertion(outcome.Unreachable)},

	"eventually": {usage: "NAME true|false", parse: parseEventually},
	"within":     {usage: "NAME ID LIMIT [during-faults]", parse: parseWithin},
	"happened":   {usage: "NAME ID", parse: parseHappened},

	"attempt":        {usage: "NAME ID", parse: parseAttempt},
	"attempt-ok":     {usage: "NAME ID", parse: parseAttemptEnd(false)},
	"attempt-failed": {usage: "NAME ID [ERROR]", parse: parseAttemptEnd(true)},

	"leads":   {usage: "[TERM]", ofServer: true, parse: func(a *arguments) record.Request { return record.Leads{Term: uint64(a.optionalNumber())} }},
	"follows": {ofServer: true, parse: func(*arguments) record.Request { return record.Follows{} }},
	"applied": {usage: "INDEX HASH", ofServer: true, parse: parseApplied},
	"node":    {usage: "PATH DATA", ofServer: true, parse: func(a *arguments) record.Request { return record.NodeChanged{Path: a.required(), Data: a.all()} }},
	"deleted": {usage: "PATH", ofServer: true, parse: func(a *arguments) record.Request { return record.NodeDeleted{Path: a.required()} }},
}

func unknown(word string) error {
	return fmt.Errorf("%q is no declaration; there are: %s", word, strings.Join(sorting.Keys(declarations), ", "))
}

// arguments is the rest of a declaration. The first thing that is wrong with it stays in err.
type arguments struct {
	reader *Reader
	rest   string
	err    error
	// escaped says that each argument is one word of package wordline.
	escaped bool

	assertion *assertion // the result, if the declaration is one
}

// valid reports whether all arguments have been read without a mistake. Only then may a declaration change its reader.
func (a *arguments) valid() bool { return a.err == nil && strings.TrimSpace(a.rest) == "" }

// cut returns the first word, and what follows the one blank after it.
func cut(text string) (word, rest string) {
	text = strings.TrimLeft(text, " \t")
	if end := strings.IndexAny(text, " \t"); end >= 0 {
		return text[:end], text[end+1:]
	}
	return text, ""
}

func (a *arguments) check(ok bool, problem string) {
	if !ok && a.err == nil {
		a.err = errors.New(problem)
	}
}

func (a *arguments) word() (word string) {
	word, a.rest = cut(a.rest)
	if !a.escaped || word == "" {
		return word
	}
	plain, err := wordline.Split(word)
	a.check(err == nil, "a word is not escaped correctly")
	return strings.Join(plain, "")
}

// hasMore reports whether an argument is left. An escaped one may be empty.
func (a *arguments) hasMore() bool { return strings.TrimSpace(a.rest) != "" }

func (a *arguments) required() string {
	a.check(a.hasMore(), "a word is missing")
	return a.word()
}

func (a *arguments) all() (text string) {
	if a.escaped {
		return a.word()
	}
	text, a.rest = a.rest, ""
	return text
}

// trimmed is all without the blanks around it, unless they were escaped.
func (a *arguments) trimmed() string {
	if a.escaped {
		return a.word()
	}
	return strings.TrimSpace(a.all())
}

func (a *arguments) failure() record.Failure {
	return record.Failure{Reason: a.all(), Definite: a.word() == definite}
}

// parseNumber reads a decimal number, which may have leading zeros as that of a sequential node does, or 0x and a hexadecimal one.
func parseNumber(word string) (int64, bool) {
	if digits, hexadecimal := strings.CutPrefix(word, "0x"); hexadecimal {
		n, err := strconv.ParseUint(digits, 16, 64)
		return int64(n), err == nil
	}
	n, err := strconv.ParseInt(word, 10, 64)
	return n, err == nil
}

func (a *arguments) number() int64 {
	word := a.required()
	n, ok := parseNumber(word)
	a.check(ok, fmt.Sprintf("%.40q is not a whole number", word))
	return n
}

func (a *arguments) optionalNumber() int64 {
	if strings.TrimSpace(a.rest) == "" {
		return 0
	}
	return a.number()
}

func (a *arguments) json() history.JSON {
	text := strings.TrimSpace(a.all())
	a.check(text == "" || json.Valid([]byte(text)), "the rest is not JSON")
	return history.JSON(text)
}

func parseLeading(a *arguments) record.Request {
	return record.Leading{Path: a.required(), Token: a.optionalNumber()}
}

func (a *arguments) acquired(shared bool) record.Acquired {
	q := record.Acquired{Shared: shared}
	first, _ := cut(a.rest)
	if _, isToken := parseNumber(first); !isToken || a.escaped {
		q.Lock = a.word()
	}
	q.Token, q.Session = a.optionalNumber(), a.optionalNumber()
	return q
}

func (a *arguments) target() record.Target { return record.Target{Lock: a.word(), IfKnown: !a.escaped} }

func parsePermits(a *arguments) record.Request {
	lock, n := a.required(), a.number()
	a.check(n >= 1, "there must be at least 1 permit")
	return record.Permits{Lock: lock, N: int(n)}
}

func parseApplied(a *arguments) record.Request {
	index, hash := a.number(), strings.TrimSpace(a.all())
	a.check(index >= 0, "the index is negative")
	a.check(hash != "", "the hash is missing")
	return record.Applied{Index: uint64(index), Hash: hash}
}

func parseLease(a *arguments) record.Request {
	ttl, err := time.ParseDuration(a.required())
	a.check(err == nil && ttl > 0, "the TTL is not a time such as 10s")
	id := a.leaseID()
	if a.valid() {
		a.reader.leases[id] = &record.Lease{TTL: ttl}
	}
	return a.reader.leases[id]
}

// leaseID is empty in a plain declaration, which is about the latest request.
func (a *arguments) leaseID() string {
	if !a.escaped {
		return ""
	}
	return a.required()
}

func parseLeaseGranted(a *arguments) record.Request {
	lease := a.reader.leases[a.leaseID()]
	a.check(lease != nil, "no lease has been declared")
	return record.LeaseGranted{Lease: lease}
}

// parseChildren takes names separated by blanks or commas, and also a list as Python, Java or JSON prints it.
func parseChildren(a *arguments) record.Request {
	q := record.ViewChildren{Path: a.required()}
	for a.escaped && a.hasMore() {
		q.Children = append(q.Children, a.word())
	}
	text := strings.TrimSpace(a.all())
	isList := strings.HasPrefix(text, "[") && strings.HasSuffix(text, "]")
	if isList {
		text = text[1 : len(text)-1]
	}
	for _, name := range strings.FieldsFunc(text, func(r rune) bool { return r == ' ' || r == '\t' || r == ',' }) {
		if isList {
			name = strings.Trim(name, `'"`)
		}
		q.Children = append(q.Children, name)
	}
	return q
}

func (a *arguments) fenced(q record.Access) record.Request {
	q.Fenced = strings.TrimSpace(a.rest) != ""
	q.Token = a.optionalNumber()
	return step(q)
}

func parseWrite(a *arguments) record.Request {
	return a.fenced(record.Access{Name: a.required(), Write: true, Value: a.number()})
}
