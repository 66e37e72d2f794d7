package lines

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/wordline"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// The methods of guest.Process take any bytes, which the plain declarations cannot carry. So a Go client that is a real process
// escapes each argument as one word, and gives all that are optional. This file writes that form, and reads what only it has.

// EscapedPrefix begins such a declaration.
const EscapedPrefix = Prefix + escaped + " "

const escaped = "escaped"

// onlyEscaped are the declarations that have no plain form.
var onlyEscaped = map[string]declaration{
	"attempt-left":    {parse: parseAttemptLeft},
	"output":          {parse: func(a *arguments) record.Request { return record.Output{Line: a.required()} }},
	"operation":       {parse: parseOperation},
	"operation-ended": {parse: parseOperationEnded},
}

// MayDeclare reports whether a line of output must be escaped, because a Reader might take a part of it for a declaration.
func MayDeclare(line string) bool { return strings.Contains(line, marker) }

// Writer makes the lines of one incarnation's requests. The zero value is ready for use.
type Writer struct {
	// A Reader knows by its id the request that a later one refers to.
	ids    map[record.Request]int
	lastID int
}

func (w *Writer) newID(q record.Request) string {
	if w.ids == nil {
		w.ids = map[record.Request]int{}
	}
	w.lastID++
	w.ids[q] = w.lastID
	return strconv.Itoa(w.lastID)
}

func (w *Writer) id(q record.Request) string { return strconv.Itoa(w.ids[q]) }

// lastUse is id for a request that nothing refers to afterwards.
func (w *Writer) lastUse(q record.Request) string {
	defer delete(w.ids, q)
	return w.id(q)
}

// Line returns the declaration that a Reader turns into the request, without its end. It reports whether there is one.
func (w *Writer) Line(q record.Request) (line string, ok bool) {
	words := w.words(q)
	return EscapedPrefix + wordline.Join(words...), words != nil
}

func (w *Writer) words(request record.Request) []string {
	switch q := request.(type) {
	case *record.Task:
		return stepWords(q.Step)
	case *record.Lease:
		return []string{"lease", q.TTL.String(), w.newID(q)}
	case record.LeaseGranted:
		return []string{"lease-granted", w.id(q.Lease)}
	case *record.Attempt:
		return []string{"attempt", q.Name, w.newID(q)}
	case record.AttemptLeft:
		return []string{"attempt-left", q.Attempt.Name, w.lastUse(q.Attempt)}
	case record.AttemptEnded:
		if q.Failed {
			return []string{"attempt-failed", q.Attempt.Name, w.lastUse(q.Attempt), q.Error}
		}
		return []string{"attempt-ok", q.Attempt.Name, w.lastUse(q.Attempt)}
	case *record.Call:
		return operationWords(w.newID(q), q.Op)
	case record.Return:
		return []string{"operation-ended", w.lastUse(q.Call), string(q.Status), q.Text, string(q.Result), q.Error}
	}
	return statementWords(request)
}

var flowWords = map[history.FactKind]string{
	factkind.DeclaredPassed: "passed", factkind.DeclaredLeaving: "leaving", factkind.DeclaredLeft: "left", factkind.DeclaredAtMostOnce: "at-most-once",
}

var itemWords = map[history.FactKind]string{
	factkind.DeclaredEnqueuing: "enqueuing", factkind.DeclaredEnqueued: "enqueued", factkind.DeclaredProcessed: "processed",
}

// statementWords returns those of a request that refers to no other, or nil.
func statementWords(request record.Request) []string {
	switch q := request.(type) {
	case record.Output:
		return []string{"output", q.Line}
	case record.View:
		return []string{"view", q.Path, q.Data}
	case record.ViewMissing:
		return []string{"missing", q.Path}
	case record.ViewChildren:
		return append([]string{"children", q.Path}, q.Children...)
	case record.Registered:
		return []string{"registered", q.Path}
	case record.Leading:
		return []string{"leading", q.Path, decimal(q.Token)}
	case record.NotLeading:
		return []string{"not-leading", q.Path}
	case record.Retract:
		return []string{"retract", q.Path}
	case record.Permits:
		return []string{"permits", q.Lock, strconv.Itoa(q.N)}
	case record.Eventually:
		return []string{"eventually", q.Name, strconv.FormatBool(q.Holds)}
	case record.Within:
		return withWordIf(q.DuringFaults, "during-faults", "within", q.Name, q.ID, q.Limit.String())
	case record.Happened:
		return []string{"happened", q.Name, q.ID}
	case record.Flow:
		return wordsOfFlow(q)
	}
	return nil
}

func wordsOfFlow(q record.Flow) []string {
	if word, hasItem := itemWords[q.Kind]; hasItem {
		return []string{word, q.Name, q.Item}
	}
	if q.Kind == factkind.DeclaredArrived {
		return []string{"arrived", q.Name, strconv.Itoa(q.Parties)}
	}
	return []string{flowWords[q.Kind], q.Name}
}

func stepWords(step record.Step) []string {
	switch s := step.(type) {
	case record.Acquiring:
		return []string{"acquiring", s.Lock}
	case record.Acquired:
		if s.Shared {
			return []string{"acquired-shared", s.Lock, decimal(s.Token), decimal(s.Session)}
		}
		return []string{"acquired", s.Lock, decimal(s.Token), decimal(s.Session)}
	case record.AcquireFailed:
		return withWordIf(s.Definite, definite, "acquire-failed", s.Reason)
	case record.Phantom:
		return []string{"phantom", s.Reason}
	case record.Releasing:
		return []string{"releasing", s.Lock}
	case record.Released:
		return []string{"released", s.Lock}
	case record.ReleaseFailed:
		return withWordIf(s.Definite, definite, "release-failed", s.Reason)
	case record.Access:
		if s.Write {
			return withWordIf(s.Fenced, decimal(s.Token), "write", s.Name, decimal(s.Value))
		}
		return withWordIf(s.Fenced, decimal(s.Token), "read", s.Name)
	}
	return nil
}

// definite follows the reason of a request that has certainly had no effect.
const definite = "definite"

func withWordIf(condition bool, last string, words ...string) []string {
	if condition {
		return append(words, last)
	}
	return words
}

func decimal(n int64) string { return strconv.FormatInt(n, 10) }

// operationWords keeps out of the JSON the fields that encoding would change.
func operationWords(id string, op history.Op) []string {
	name, text, args := op.Name, op.Text, op.Args
	op.Name, op.Text, op.Args = "", "", ""
	rest, _ := json.Marshal(op) // an error leaves a word that the Reader refuses
	return []string{"operation", id, name, text, string(args), string(rest)}
}

func parseOperation(a *arguments) record.Request {
	id, name, text, args := a.required(), a.required(), a.required(), a.required()
	call := &record.Call{}
	err := json.Unmarshal([]byte(a.required()), &call.Op)
	a.check(err == nil, fmt.Sprint("the operation cannot be read: ", err))
	call.Op.Name, call.Op.Text, call.Op.Args = name, text, history.JSON(args)
	if a.valid() {
		a.reader.operations[id] = call
	}
	return call
}

func parseOperationEnded(a *arguments) record.Request {
	id := a.required()
	q := record.Return{Call: a.reader.operations[id], Status: history.Status(a.required())}
	q.Text, q.Result, q.Error = a.required(), history.JSON(a.required()), a.required()
	a.check(q.Call != nil, "that operation is not under way")
	delete(a.reader.operations, id)
	return q
}

func parseAttemptLeft(a *arguments) record.Request {
	ended, _ := parseAttemptEnd(false)(a).(record.AttemptEnded)
	return record.AttemptLeft{Attempt: ended.Attempt}
}
