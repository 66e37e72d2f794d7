package protocol

import (
	"cmp"
	"fmt"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// Capabilities. MariaDB has further ones in the upper half.
const (
	myCompress        = 1 << 5
	myProtocol41      = 1 << 9
	mySSL             = 1 << 11
	myDeprecateEOF    = 1 << 24
	myZstd            = 1 << 26
	myQueryAttributes = 1 << 27
	myCacheMetadata   = 1 << 36
)

// Commands.
const (
	myQuit            = 0x01
	myInitDB          = 0x02
	myQuery           = 0x03
	myPing            = 0x0e
	myPrepare         = 0x16
	myExecute         = 0x17
	myClose           = 0x19
	myResetStatement  = 0x1a
	mySetOption       = 0x1b
	myResetConnection = 0x1f
)

// The first bytes of the server's packets, flags of its status, and an error code.
const (
	myOK       = 0x00
	myGreeting = 0x0a
	myNull     = 0xfb
	myEOF      = 0xfe
	myError    = 0xff

	myInTransaction = 1
	myMoreResults   = 8

	myDuplicateKey = 1062
)

// myLastPrepared is MariaDB's id for the statement whose own id the client has not waited for.
const myLastPrepared = 1<<32 - 1

// mysql is a connection of MySQL or MariaDB. The handshake decides the layout of packets, so it must be in the capture.
type mysql struct {
	in, out      cursor
	capabilities uint64
	statements   map[uint32]*myStatement
}

type myStatement struct {
	text       string
	parameters int
	types      []myColumn // of the parameters, as last sent
	columns    []myColumn
}

func decodeMySQL(requests, replies []byte) (all []exchange) {
	m := mysql{in: cursor{data: requests}, out: cursor{data: replies}, statements: map[uint32]*myStatement{}}
	for read := m.login; m.in.more() && !m.has(mySSL|myCompress|myZstd); read = m.command {
		x, before := exchange{Meaning: Meaning{Effect: Routine}}, m.out.at
		if !read(&x) || m.in.bad {
			break
		}
		x.requestEnd = m.in.at
		if !m.out.bad && m.out.at > before {
			x.replyEnd = m.out.at
		}
		all = append(all, x)
	}
	return all
}

func (m *mysql) has(capabilities uint64) bool { return m.capabilities&capabilities != 0 }

func myPacket(c *cursor) *cursor {
	length := c.littleEndian(3)
	c.take(1)
	return &cursor{data: c.take(length)}
}

// myContinues reports whether the next packet has a sequence number above 0, and so begins no command.
func myContinues(c cursor) bool {
	c.take(3)
	return c.peek() != 0
}

func (m *mysql) login(x *exchange) bool {
	if myContinues(m.out) || !myContinues(m.in) {
		return false
	}
	greeting, response := myPacket(&m.out), myPacket(&m.in)
	if greeting.littleEndian(1) != myGreeting {
		return false
	}
	x.reply = greeting.cString()
	field := func(c *cursor, skip, size int) uint64 {
		c.take(skip)
		return uint64(c.littleEndian(size))
	}
	offered := field(greeting, 13, 2) | field(greeting, 3, 2)<<16 | field(greeting, 7, 4)<<32
	m.capabilities = offered & (field(response, 0, 4) | field(response, 24, 4)<<32)
	if m.has(mySSL) {
		x.request = "a request for encryption"
		return m.has(myProtocol41)
	}
	x.request, x.reply = "a login as "+response.cString(), ""
	for myContinues(m.in) { // passwords
		myPacket(&m.in)
	}
	for x.reply == "" && !m.out.bad {
		if p := myPacket(&m.out); p.peek() == myOK || p.peek() == myError {
			x.myStatus(p)
		}
	}
	return m.has(myProtocol41)
}

func (m *mysql) command(x *exchange) bool {
	switch q := myPacket(&m.in); q.littleEndian(1) {
	case myQuery:
		if m.has(myQueryAttributes) {
			attributes := myInteger(q)
			myInteger(q) // the number of sets, which is 1
			m.parameters(q, &myStatement{}, attributes)
		}
		x.addStatement(string(q.rest()))
		m.results(x, &myStatement{}, myTextRow)
	case myPrepare:
		m.prepare(x, string(q.rest()))
	case myExecute:
		return m.execute(x, q)
	case myQuit:
		x.request, x.oneWay = "a logout", true
	case myClose:
		x.request, x.oneWay = "DEALLOCATE PREPARE", true
	case myInitDB:
		x.request = "USE " + value(q.rest())
		x.myStatus(myPacket(&m.out))
	case myPing:
		x.request = "a ping"
		x.myStatus(myPacket(&m.out))
	case myResetStatement, mySetOption, myResetConnection:
		x.request = "a change of the session"
		x.myStatus(myPacket(&m.out))
	default:
		return false
	}
	return true
}

func (m *mysql) prepare(x *exchange, text string) {
	s, p := &myStatement{text: text}, myPacket(&m.out)
	x.request, m.statements[myLastPrepared] = "PREPARE "+text, s
	if p.peek() == myError {
		x.myStatus(p)
		return
	}
	p.take(1)
	m.statements[uint32(p.littleEndian(4))] = s
	columns := p.littleEndian(2)
	s.parameters = len(m.columns(p.littleEndian(2)))
	s.columns, x.reply = m.columns(columns), "OK"
}

// execute reports false for a statement with a cursor, whose rows come in later commands.
func (m *mysql) execute(x *exchange, q *cursor) bool {
	const cursorTypes, countAvailable = 7, 8
	s := cmp.Or(m.statements[uint32(q.littleEndian(4))], &myStatement{text: unknownStatement})
	flags, n := q.littleEndian(1), s.parameters
	q.take(4) // the number of iterations, which is 1
	if m.has(myQueryAttributes) && (n > 0 || flags&countAvailable != 0) {
		n = myInteger(q)
	}
	x.addStatement(bind(s.text, '?', m.parameters(q, s, n)))
	m.results(x, s, myBinaryRow)
	return flags&cursorTypes == 0
}

func (m *mysql) results(x *exchange, s *myStatement, row myRowReader) {
	for status := myMoreResults; status&myMoreResults != 0 && !m.out.bad; {
		p := myPacket(&m.out)
		if p.peek() == myOK || p.peek() == myError {
			status = x.myStatus(p)
			continue
		}
		if n := myInteger(p); !m.has(myCacheMetadata) || p.littleEndian(1) == 1 {
			s.columns = m.columns(n)
		} else {
			m.skipEOF()
		}
		status = m.rows(x, s.columns, row)
	}
}

// rows returns the status after a result set.
func (m *mysql) rows(x *exchange, columns []myColumn, row myRowReader) (status int) {
	var result rows
	for _, c := range columns {
		result.columns = append(result.columns, c.name)
	}
	for !m.out.bad {
		switch p := myPacket(&m.out); p.peek() {
		case myError:
			return x.myStatus(p)
		case myEOF:
			x.reply = joined(x.reply, result.String())
			p.take(3) // both kinds of last packet have the status here
			return x.mySuccess(p)
		default:
			result.add(func() []string { return row(p, columns) })
		}
	}
	return 0
}

// myStatus adds an OK or an error to the reply, and returns the server's status.
func (x *exchange) myStatus(p *cursor) int {
	const progressReport = 0xffff // of MariaDB, before the result
	if p.littleEndian(1) == myError {
		code := p.littleEndian(2)
		if code == progressReport {
			return myMoreResults
		}
		if p.peek() == '#' {
			p.take(6) // SQLSTATE
		}
		x.addError(fmt.Sprintf("ERROR %d: %s", code, p.rest()), code == myDuplicateKey)
		return 0
	}
	x.reply = joined(x.reply, "OK")
	if affected := myInteger(p); x.Effect == Writes {
		x.reply += ", " + printable.Count(affected, "row") + " affected"
	}
	myInteger(p) // the last id inserted
	return x.mySuccess(p)
}

// mySuccess reads the server's status after a statement that has succeeded.
func (x *exchange) mySuccess(p *cursor) (status int) {
	status = p.littleEndian(2)
	x.succeed(status&myInTransaction != 0)
	return status
}
