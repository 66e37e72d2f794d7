package protocol

import (
	"fmt"
	"math"
	"strconv"
)

// myColumn is a column of a result, or a parameter.
type myColumn struct {
	name     string
	kind     int
	unsigned bool
}

// The types that are not sent as strings.
const (
	myTiny = 1 + iota
	myShort
	myLong
	myFloat
	myDouble
	myNullType
	myTimestamp
	myLongLong
	myInt24
	myDate
	_ // a time of day, which has a length like a string
	myDateTime
	myYear
)

var myIntegerSizes = map[int]int{myTiny: 1, myShort: 2, myYear: 2, myLong: 4, myInt24: 4, myLongLong: 8}

// myInteger reads a length-encoded integer.
func myInteger(c *cursor) int {
	switch first := c.littleEndian(1); first {
	case 0xfc:
		return c.littleEndian(2)
	case 0xfd:
		return c.littleEndian(3)
	case 0xfe:
		return c.littleEndian(8)
	default:
		return first
	}
}

func myString(c *cursor) []byte { return c.take(myInteger(c)) }

func (m *mysql) columns(n int) (all []myColumn) {
	const unsignedFlag, tail = 32, 6
	for ; n > 0 && !m.out.bad; n-- {
		p := myPacket(&m.out)
		for range 4 { // the catalog, the schema and two names of the table
			myString(p)
		}
		name := value(myString(p))
		p.take(len(p.data) - p.at - tail) // MariaDB has further fields in the middle
		all = append(all, myColumn{name, p.littleEndian(1), p.littleEndian(2)&unsignedFlag != 0})
	}
	if len(all) > 0 {
		m.skipEOF()
	}
	return all
}

func (m *mysql) skipEOF() {
	if !m.has(myDeprecateEOF) {
		myPacket(&m.out)
	}
}

func (m *mysql) parameters(q *cursor, s *myStatement, n int) []string {
	if n <= 0 {
		return nil
	}
	nulls := q.take((n + 7) / 8)
	if q.littleEndian(1) == 1 {
		s.types = nil
		for ; n > 0 && q.more(); n-- {
			s.types = append(s.types, myColumn{kind: q.littleEndian(1), unsigned: q.littleEndian(1) != 0})
			if m.has(myQueryAttributes) {
				myString(q) // its name
			}
		}
	}
	return myBinaryValues(q, s.types, nulls, 0)
}

type myRowReader func(*cursor, []myColumn) []string

func myTextRow(p *cursor, _ []myColumn) (values []string) {
	for p.more() {
		if p.peek() == myNull {
			p.take(1)
			values = append(values, "NULL")
		} else {
			values = append(values, literal(myString(p)))
		}
	}
	return values
}

func myBinaryRow(p *cursor, columns []myColumn) []string {
	const unusedBits = 2
	p.take(1)
	return myBinaryValues(p, columns, p.take((len(columns)+unusedBits+7)/8), unusedBits)
}

func myBinaryValues(p *cursor, columns []myColumn, nulls []byte, firstBit int) (values []string) {
	for i, c := range columns {
		switch bit := firstBit + i; {
		case p.bad || bit/8 >= len(nulls):
			return values
		case nulls[bit/8]>>(bit%8)&1 != 0 || c.kind == myNullType:
			values = append(values, "NULL")
		default:
			values = append(values, c.read(p))
		}
	}
	return values
}

func (c myColumn) read(p *cursor) string {
	switch size := myIntegerSizes[c.kind]; {
	case size > 0 && c.unsigned:
		return strconv.FormatUint(uint64(p.littleEndian(size)), 10)
	case size > 0:
		return strconv.Itoa(signed(p.littleEndian(size), size))
	case c.kind == myFloat:
		return fmt.Sprint(math.Float32frombits(uint32(p.littleEndian(4))))
	case c.kind == myDouble:
		return fmt.Sprint(math.Float64frombits(uint64(p.littleEndian(8))))
	case c.kind == myDate || c.kind == myDateTime || c.kind == myTimestamp:
		next := (&cursor{data: myString(p)}).littleEndian // fields that are left out are 0
		return fmt.Sprintf("'%04d-%02d-%02d %02d:%02d:%02d'", next(2), next(1), next(1), next(1), next(1), next(1))
	}
	return literal(myString(p))
}
