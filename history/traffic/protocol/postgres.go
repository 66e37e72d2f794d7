package protocol

import (
	"cmp"
	"strings"
)

// The codes of the messages with which a client of PostgreSQL can begin.
const (
	pgMajorVersion = 3
	pgSSLRequest   = 80877103
	pgGSSRequest   = 80877104
)

// postgres is a connection in version 3 of PostgreSQL's protocol. A call is all up to a Query or a Sync, and its reply
// all up to ReadyForQuery.
type postgres struct {
	in, out    cursor
	statements map[string]*pgStatement // by name
	portals    map[string]*pgPortal
	// What the current call has asked for, and its reply has not yet given.
	described []*pgStatement
	executed  []*pgPortal
}

type pgStatement struct {
	text    string
	types   []int // of its parameters
	columns pgColumns
}

// pgPortal is a statement with its parameters.
type pgPortal struct {
	*pgStatement
	formats       pgFormats
	parameters    [][]byte
	resultFormats pgFormats
}

func (p *postgres) statement(name string) *pgStatement {
	return cmp.Or(p.statements[name], &pgStatement{text: unknownStatement})
}

func (p *postgres) portal(name string) *pgPortal {
	return cmp.Or(p.portals[name], &pgPortal{pgStatement: &pgStatement{text: unknownStatement}})
}

func decodePostgres(requests, replies []byte) (all []exchange) {
	p := postgres{in: cursor{data: requests}, out: cursor{data: replies}}
	p.statements, p.portals = map[string]*pgStatement{}, map[string]*pgPortal{}
	for p.in.more() {
		x, read := exchange{Meaning: Meaning{Effect: Routine}}, p.call
		if p.in.peek() == 0 { // of a length, where all later messages have their type
			read = p.startup
		}
		if !read(&x) {
			break
		}
		all = append(all, x)
	}
	return all
}

func (p *postgres) startup(x *exchange) bool {
	body := cursor{data: p.in.take(p.in.bigEndian(4) - 4)}
	code := body.bigEndian(4)
	if code == pgSSLRequest || code == pgGSSRequest {
		x.request, x.requestEnd = "a request for encryption", p.in.at
		if answer := p.out.take(1); answer != nil {
			x.reply, x.replyEnd = value(answer), p.out.at
		}
		return true
	}
	for code>>16 == pgMajorVersion && body.peek() != 0 {
		if key, setting := body.cString(), body.cString(); key == "user" {
			x.request = "a login as " + setting
		}
	}
	for p.in.peek() == 'p' { // passwords
		pgMessage(&p.in)
	}
	x.requestEnd = p.in.at
	p.reply(x)
	return x.request != ""
}

func pgMessage(c *cursor) (kind int, body *cursor) {
	kind = c.littleEndian(1)
	return kind, &cursor{data: c.take(c.bigEndian(4) - 4)}
}

func (p *postgres) call(x *exchange) bool {
	p.described, p.executed = nil, nil
	query, fallback := "", "an empty request"
	for complete := false; !complete && p.in.more(); {
		kind, body := pgMessage(&p.in)
		switch kind {
		case 'Q':
			query = body.cString()
		case 'P':
			name := body.cString()
			p.statements[name] = &pgStatement{text: body.cString(), types: pgIntegers(body, 4)}
			fallback = "PREPARE " + p.statements[name].text
		case 'B':
			name := body.cString()
			p.portals[name] = &pgPortal{p.statement(body.cString()), pgIntegers(body, 2), pgFields(body), pgIntegers(body, 2)}
		case 'D':
			p.describe(body)
		case 'E':
			p.executed = append(p.executed, p.portal(body.cString()))
		case 'X':
			fallback, x.oneWay = "a logout", true
		case 'S', 'C', 'H':
		default: // also the data of COPY and of replication
			return false
		}
		if p.in.bad || body.bad {
			return false
		}
		complete = kind == 'Q' || kind == 'S'
	}
	x.requestEnd = p.in.at
	executed := p.executed
	p.reply(x) // it may name the types of the parameters
	for _, portal := range executed {
		x.addStatement(bind(portal.text, '$', pgValues(portal.parameters, portal.types, portal.formats)))
	}
	x.addStatement(query)
	x.request = cmp.Or(x.request, fallback)
	return true
}

func (p *postgres) describe(body *cursor) {
	if body.littleEndian(1) == 'S' {
		p.described = append(p.described, p.statement(body.cString()))
	} else {
		p.described = append(p.described, p.portal(body.cString()).pgStatement)
	}
}

// skipCopy passes over the data that the client sends for COPY FROM STDIN.
func (p *postgres) skipCopy(x *exchange) {
	for strings.IndexByte("dcfS", p.in.peek()) >= 0 {
		pgMessage(&p.in)
	}
	x.requestEnd = p.in.at
}

func (p *postgres) reply(x *exchange) {
	var result rows
	var columns pgColumns
	for p.out.more() {
		kind, body := pgMessage(&p.out)
		if p.out.bad {
			return
		}
		switch kind {
		case 't':
			if len(p.described) > 0 {
				p.described[0].types = pgIntegers(body, 4)
			}
		case 'T', 'n':
			columns = readPGColumns(body)
			if len(p.described) > 0 {
				p.described[0].columns, p.described = columns, p.described[1:]
			}
		case 'D':
			p.addRow(&result, columns, body)
		case 'C', 's', 'I':
			x.pgComplete(body.cString(), &result)
			result, p.executed = rows{}, p.executed[min(1, len(p.executed)):]
		case 'E': // no ReadyForQuery follows a fatal one
			x.addError(pgError(body))
			x.replyEnd = p.out.at
		case 'G':
			p.skipCopy(x)
		case 'W':
			x.reply, x.replyEnd = "a replication stream", p.out.at
			return
		case 'Z':
			x.succeed(body.peek() != 'I')
			x.reply, x.replyEnd = cmp.Or(x.reply, "OK"), p.out.at
			return
		}
	}
}

// addRow takes the columns of a simple query. A prepared statement has its own, which an earlier call may have described.
func (p *postgres) addRow(result *rows, columns pgColumns, body *cursor) {
	if len(p.executed) > 0 {
		if own := p.executed[0].columns; own.names != nil {
			columns = own
		}
		columns.formats = p.executed[0].resultFormats
	}
	result.columns = columns.names
	result.add(func() []string { return pgValues(pgFields(body), columns.types, columns.formats) })
}

// pgComplete adds the result of a statement. It goes by the tag, because the COMMIT of a failed transaction rolls back.
func (x *exchange) pgComplete(tag string, result *rows) {
	x.reply, x.rollsBack = joined(x.reply, pgResult(tag, result)), tag == "ROLLBACK"
	if tag == "COMMIT" {
		x.succeed(false)
	}
}

func pgResult(tag string, result *rows) string {
	switch {
	case tag == "SELECT 0" || result.count > 0 && strings.HasPrefix(tag, "SELECT"):
		return result.String()
	case result.count > 0:
		return tag + " " + result.String()
	}
	return tag
}

func pgError(body *cursor) (text string, duplicateKey bool) {
	const uniqueViolation = "23505"
	fields := map[int]string{}
	for body.peek() != 0 {
		kind := body.littleEndian(1)
		fields[kind] = body.cString()
	}
	return fields['S'] + " " + fields['C'] + ": " + fields['M'], fields['C'] == uniqueViolation
}
