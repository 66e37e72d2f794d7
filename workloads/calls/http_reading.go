package calls

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/workloads/workload"
)

// reading is what a file says about the replies to an HTTP call.
type reading struct {
	absent, failed, success, unknown  []int
	absentIfMissing, base64           bool
	result, offsets, matched, problem path
}

func (r *reading) set(s *Set, call string, h HTTP) (field string, err error) {
	*r = reading{absent: h.Absent, failed: h.Failed, absentIfMissing: h.AbsentIfMissing, base64: h.Base64}
	r.success, r.unknown = h.Success, h.Unknown
	for _, p := range []struct {
		field, text string
		path        *path
	}{
		{"result", h.Result, &r.result},
		{"offsets", h.Offsets, &r.offsets},
		{"matched", h.Matched, &r.matched},
		{"error", h.Error, &r.problem},
	} {
		*p.path, err = s.parsePath(p.text)
		if err != nil {
			return p.field, err
		}
	}
	return r.flaw(s.kind, call)
}

func (r *reading) flaw(kind workload.Kind, call string) (field string, err error) {
	switch swaps := call == workload.CompareAndSet; {
	case r.result.given() && !hasResult(call):
		return "result", fmt.Errorf("%s has no result", call)
	case r.base64 && !hasResult(call):
		return "encoding", fmt.Errorf("%s has no result; to encode what it sends, write $VALUE%s", call, base64Suffix)
	case (len(r.absent) > 0 || r.absentIfMissing) && !returnsValues(call):
		return "absent", fmt.Errorf("%s returns no value; list a status that proves it had no effect under failed", call)
	case r.absentIfMissing && !r.result.given():
		return "absent", errors.New("missing needs a result, which names the field")
	case r.offsets.given() && (kind != workload.Log || call != workload.Read):
		return "offsets", errors.New("only the read of a log has them; name the offset of an append under result")
	case r.matched.given() && !swaps:
		return "matched", errors.New("only cas has it")
	case swaps && !r.matched.given() && len(r.failed) == 0:
		return "", errors.New("say how a failed comparison shows: by a status, as in failed: 412, or by a field, as in matched: succeeded")
	}
	return r.ambiguousStatus()
}

func (r *reading) ambiguousStatus() (field string, err error) {
	meanings := map[int]string{}
	for _, list := range []struct {
		field    string
		statuses []int
	}{{"absent", r.absent}, {"failed", r.failed}, {"success", r.success}, {"unknown", r.unknown}} {
		for _, status := range list.statuses {
			if other, listed := meanings[status]; listed && other != list.field {
				return list.field, fmt.Errorf("the status %d cannot mean both %s and %s", status, other, list.field)
			}
			meanings[status] = list.field
		}
	}
	return "", nil
}

func (r *reading) needsBody(call string) bool {
	return hasResult(call) || r.matched.given() || r.problem.given()
}

// read ends a call whose status is one of success.
func (r *reading) read(a *attempt, text []byte) {
	body, err := readBody(text, len(r.result.steps)+len(r.matched.steps) > 0)
	if err != nil && r.needsBody(a.name()) {
		a.accept(workload.Reply{}, err)
		return
	}
	problem, _ := r.problem.find(body, a.variables)
	switch {
	case r.problem.given() && reportsError(problem):
		a.fail(a.replyError())
	case r.matched.given():
		matched, _ := r.matched.find(body, a.variables)
		if matched.only().kind == null && !r.problem.given() && hasUsualError(body) && !a.run.CasErrorsAreRefusals {
			a.fail(a.replyError()) // the error explains the missing field, so the write may have happened
		} else {
			a.compared(matched.only())
		}
	case hasResult(a.name()):
		reply, err := r.readResult(a.run.kind, body, a.variables)
		if errors.Is(err, errCorrupt) && message.Match(text) {
			err = errors.New("the body has words; it must be lines of numbers, or JSON")
		}
		a.accept(reply, err)
	case !r.problem.given() && hasUsualError(body):
		a.fail(a.replyError())
	case a.name() == workload.CompareAndSet && body.only().text == "false":
		a.accept(workload.Reply{}, errors.New("if the body says whether the comparison has matched, write matched: \".\""))
	default:
		a.finish()
	}
}

// message matches a body that is no JSON list or object, and has a word or a tag. That is a page, and no damaged value.
var message = regexp.MustCompile(`(?s)^\s*([^\s\[{].*)?([A-Za-z]{2}|</)`)

// hasUsualError reports whether a body denies success in one of the ways that many APIs share. Taken for an acknowledgment, it
// would give a false loss.
func hasUsualError(body node) bool {
	for i, key := range body.keys {
		value := body.items[i]
		isNone := slices.Contains([]string{"ok", "none"}, strings.ToLower(value.text))
		switch strings.ToLower(key) {
		case "err", "error", "errors":
			if reportsError(value) && !isNone {
				return true
			}
		case "ok", "success":
			if value.isFalse() {
				return true
			}
		}
	}
	return false
}

func reportsError(n node) bool {
	if n.kind == list {
		return slices.ContainsFunc(n.items, reportsError)
	}
	return !n.isEmpty() && !n.isFalse()
}

func (r *reading) readResult(kind workload.Kind, body node, v variables) (reply workload.Reply, err error) {
	result, found := r.result.find(body, v)
	switch {
	case !found && v.call.Name == workload.Append:
		err = fmt.Errorf("the body has no %s", r.result.text)
	case !found && !r.absentIfMissing:
		err = fmt.Errorf("the body has no %s; if that means that there is no value, write absent: missing", r.result.text)
	case r.base64:
		result, err = result.fromBase64()
	}
	if err == nil && r.offsets.given() {
		result, err = r.withOffsets(result, body, v)
	}
	if err != nil {
		return reply, err
	}
	reply, err = readResult(kind, v.call.Name, result)
	if errors.Is(err, errNoOffsets) && !r.offsets.given() {
		err = fmt.Errorf("%w; for a list of values, write offsets with their path, or with the offset of the first", err)
	}
	return reply, err
}

// withOffsets pairs the values of a log with their offsets.
func (r *reading) withOffsets(values, body node, v variables) (node, error) {
	if values.kind != list && values.kind != null {
		return node{}, errors.New("with offsets, the result must be a list of values")
	}
	if first, err := strconv.ParseInt(r.offsets.text, 10, 64); err == nil {
		return numbered(values.items, first), nil
	}
	offsets, _ := r.offsets.find(body, v)
	if len(offsets.items) != len(values.items) {
		return node{}, fmt.Errorf("the body has %d values, but %d offsets at %s", len(values.items), len(offsets.items), r.offsets.text)
	}
	entries := listOf()
	for i, value := range values.items {
		if !value.isEmpty() {
			entries.items = append(entries.items, listOf(offsets.items[i], value))
		}
	}
	return entries, nil
}
