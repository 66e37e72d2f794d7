package protocol

import "bytes"

// cursor reads fields. After a read beyond the end it is bad, and all reads return zero values.
type cursor struct {
	data []byte
	at   int
	bad  bool
}

func (c *cursor) more() bool { return !c.bad && c.at < len(c.data) }

func (c *cursor) peek() byte {
	if !c.more() {
		return 0
	}
	return c.data[c.at]
}

func (c *cursor) take(n int) []byte {
	if c.bad || n < 0 || n > len(c.data)-c.at {
		c.bad = true
		return nil
	}
	c.at += n
	return c.data[c.at-n : c.at]
}

func (c *cursor) rest() []byte { return c.take(len(c.data) - c.at) }

// until returns the text before a delimiter, and skips both.
func (c *cursor) until(delimiter string) string {
	text := c.take(bytes.Index(c.data[c.at:], []byte(delimiter)))
	c.take(len(delimiter))
	return string(text)
}

func (c *cursor) cString() string { return c.until("\x00") }

// bigEndian reads a signed integer of n bytes.
func (c *cursor) bigEndian(n int) int {
	v := 0
	for _, b := range c.take(n) {
		v = v<<8 | int(b)
	}
	return signed(v, n)
}

// littleEndian reads an unsigned integer of n bytes.
func (c *cursor) littleEndian(n int) (v int) {
	for i, b := range c.take(n) {
		v |= int(b) << (8 * i)
	}
	return v
}

// signed extends the sign of an integer of n bytes.
func signed(v, n int) int { return int(int64(v) << (64 - 8*n) >> (64 - 8*n)) }
