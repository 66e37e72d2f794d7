package protocol

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

var sqlPlaceholder = regexp.MustCompile(sqlOpaque + `|\$\d+|\?`)

// addStatement adds a statement to the request.
func (x *exchange) addStatement(statement string) {
	sql := scanSQL(statement)
	x.request = joined(x.request, strings.Join(strings.Fields(statement), " "))
	x.Effect, x.Objects = max(x.Effect, sql.effect()), append(x.Objects, sql.objects()...)
	x.rollsBack = strings.HasPrefix(sql.text, "rollback")
}

// addError adds an error to the reply. It does not refuse a request of which a part has committed.
func (x *exchange) addError(text string, duplicateKey bool) {
	switch {
	case x.Failed:
	case x.Answer == Accepted:
		x.Answer = NoAnswer
	case duplicateKey:
		x.Answer = Conflict
	default:
		x.Answer = Refused
	}
	x.reply, x.Failed = joined(x.reply, text), true
}

// succeed notes that the statements so far have succeeded.
func (x *exchange) succeed(inTransaction bool) {
	switch {
	case x.Failed || x.Answer == Accepted:
	case inTransaction:
		x.Answer = Pending
	case x.rollsBack:
		x.Answer = RolledBack
	default:
		x.Answer = Accepted
	}
}

// joined adds a part to a request or a reply, unless that is already much longer than what is shown.
func joined(text, part string) string {
	switch {
	case text == "" || part == "":
		return text + part
	case len(text) > 20*maxLine:
		return text
	}
	return text + "; " + part
}

// bind puts the values in place of the placeholders that begin with a mark, which is $ or ?.
func bind(statement string, mark byte, values []string) string {
	n := 0
	return sqlPlaceholder.ReplaceAllStringFunc(statement, func(match string) string {
		if match[0] != mark {
			return match
		}
		if n++; mark == '$' {
			n, _ = strconv.Atoi(match[1:]) // the range is checked below
		}
		if n < 1 || n > len(values) {
			return match
		}
		return values[n-1]
	})
}

const unknownStatement = "(a statement that was prepared earlier)"

// literal shows a value that was sent as text.
func literal(b []byte) string {
	if _, err := strconv.ParseFloat(string(b), 64); err == nil || !isText(b) {
		return value(b)
	}
	return "'" + value(b) + "'"
}

// rows summarizes the result of a statement.
type rows struct {
	columns []string
	shown   []string
	count   int
}

// add counts a row, and reads its values if it is among the first.
func (r *rows) add(read func() []string) {
	const maxShown = 3
	r.count++
	if r.count > maxShown {
		return
	}
	values := read()
	for i := 0; len(values) == len(r.columns) && i < len(values); i++ {
		values[i] = r.columns[i] + "=" + values[i]
	}
	r.shown = append(r.shown, "("+strings.Join(values, ", ")+")")
}

func (r *rows) String() string {
	text := strings.Join(r.shown, ", ")
	switch more := r.count - len(r.shown); {
	case r.count == 0:
		return "no rows"
	case more > 0:
		return fmt.Sprintf("%s and %s", text, printable.Count(more, "more row"))
	}
	return text
}
