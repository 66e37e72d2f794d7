package protocol

import (
	"fmt"
	"math"
	"strconv"
	"time"
)

// The ids of the types whose binary form is decoded, from pg_type.
const (
	pgUnspecified = 0
	pgBool        = 16
	pgInt8        = 20
	pgInt2        = 21
	pgInt4        = 23
	pgFloat4      = 700
	pgFloat8      = 701
	pgTimestamp   = 1114
	pgTimestampTZ = 1184
	pgUUID        = 2950
	pgJSONB       = 3802
)

// pgEpoch is 2000-01-01 in Unix microseconds.
const pgEpoch = 946_684_800_000_000

// pgFormats has a code for each value, one for all of them, or none if all are text.
type pgFormats []int

func (f pgFormats) isBinary(i int) bool { return len(f) > 0 && f[min(i, len(f)-1)] == 1 }

// pgColumns describes the rows of a result.
type pgColumns struct {
	names   []string
	types   []int
	formats pgFormats
}

func readPGColumns(body *cursor) (c pgColumns) {
	for n := body.bigEndian(2); n > 0 && body.more(); n-- {
		c.names = append(c.names, body.cString())
		body.take(6) // its table, and its number there
		c.types = append(c.types, body.bigEndian(4))
		body.take(6) // the size and the modifier of the type
		c.formats = append(c.formats, body.bigEndian(2))
	}
	return c
}

// pgIntegers reads a count, and so many integers of a size.
func pgIntegers(body *cursor, size int) (all []int) {
	for n := uint16(body.bigEndian(2)); n > 0 && body.more(); n-- {
		all = append(all, body.bigEndian(size))
	}
	return all
}

// pgFields reads parameters or a row. NULL is nil.
func pgFields(body *cursor) (all [][]byte) {
	for n := uint16(body.bigEndian(2)); n > 0 && body.more(); n-- {
		if length := body.bigEndian(4); length < 0 {
			all = append(all, nil)
		} else {
			all = append(all, body.take(length))
		}
	}
	return all
}

func pgValues(fields [][]byte, types []int, formats pgFormats) (values []string) {
	for i, b := range fields {
		switch {
		case b == nil:
			values = append(values, "NULL")
		case !formats.isBinary(i):
			values = append(values, literal(b))
		case i < len(types) && types[i] != pgUnspecified:
			values = append(values, pgBinary(b, types[i]))
		default:
			values = append(values, pgBinary(b, pgLikelyType(b)))
		}
	}
	return values
}

// pgLikelyType is for a binary value whose type the connection has not named. Eight bytes count as an integer only if that is
// smaller than what floats and timestamps give.
func pgLikelyType(b []byte) int {
	v := (&cursor{data: b}).bigEndian(8)
	if len(b) == 2 || len(b) == 4 || len(b) == 8 && v == signed(v, 6) {
		return pgInt8
	}
	return pgUnspecified
}

func pgBinary(b []byte, kind int) string {
	const longestHex = 16
	n := len(b)
	v := (&cursor{data: b}).bigEndian(min(n, 8))
	switch {
	case kind == pgInt2 || kind == pgInt4 || kind == pgInt8:
		return strconv.Itoa(v)
	case kind == pgBool:
		return strconv.FormatBool(v != 0)
	case kind == pgFloat4:
		return fmt.Sprint(math.Float32frombits(uint32(v)))
	case kind == pgFloat8:
		return fmt.Sprint(math.Float64frombits(uint64(v)))
	case (kind == pgTimestamp || kind == pgTimestampTZ) && v == signed(v, 7): // the extremes mean infinity
		return time.UnixMicro(pgEpoch + int64(v)).UTC().Format("'2006-01-02 15:04:05.999999'")
	case kind == pgUUID && n == 16:
		return fmt.Sprintf("'%x-%x-%x-%x-%x'", b[:4], b[4:6], b[6:8], b[8:10], b[10:])
	case kind == pgJSONB && n > 0:
		return literal(b[1:]) // after its version
	case isText(b) || n > longestHex:
		return literal(b)
	}
	return fmt.Sprintf(`'\x%x'`, b)
}
