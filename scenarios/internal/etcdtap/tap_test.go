package etcdtap

import (
	"encoding/binary"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

func number(field, value uint64) []byte {
	return binary.AppendUvarint(binary.AppendUvarint(nil, field<<3), value)
}

func part(field uint64, parts ...[]byte) []byte {
	content := slices.Concat(parts...)
	return append(binary.AppendUvarint(binary.AppendUvarint(nil, field<<3|2), uint64(len(content))), content...)
}

// frames returns a message in two frames of a stream.
func frames(stream uint32, m []byte) (all []byte) {
	m = append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(m))), m...)
	for _, payload := range [][]byte{m[:3], m[3:]} {
		all = append(binary.BigEndian.AppendUint32(all, uint32(len(payload))<<8), 0)
		all = append(binary.BigEndian.AppendUint32(all, stream), payload...)
	}
	return all
}

type connection struct {
	socket.Tap
	stream uint32
}

func (c *connection) call(request []byte, revision uint64, reply ...[]byte) {
	c.stream += 2
	c.Sent(0, frames(c.stream, request))
	for _, b := range frames(c.stream, slices.Concat(part(1, number(1, 77), number(3, revision)), slices.Concat(reply...))) {
		c.Got(0, []byte{b})
	}
}

func join(key string) []byte {
	return slices.Concat(part(1, number(2, 1), part(3, []byte(key))), part(2, part(2, part(1, []byte(key)), number(3, 9))))
}

func before(created uint64) []byte {
	return slices.Concat(part(1, []byte("job/")), part(2, []byte("job0")), number(3, 1), number(5, 2), number(6, 2), number(13, created-1))
}

func TestTheQueueOfALock(t *testing.T) {
	o := &Observer{Log: &history.Log{}}
	a, b, other := &connection{o.Tap(1, nil), 1}, &connection{o.Tap(2, nil), 1}, &connection{o.Tap(3, nil), 1}
	a.Sent(0, []byte(preface))
	b.Sent(0, []byte(preface))
	other.Sent(0, []byte("GET / HTTP/1.1\r\n"))
	other.call(join("job/c"), 2, number(2, 1))

	a.call(join("job/a"), 3, number(2, 1))
	b.call(join("job/b"), 4, number(2, 1))
	b.call(before(4), 4, part(2, part(1, []byte("job/a")), number(2, 3)))
	b.call(before(4), 2) // from a member that lags
	b.call(before(4), 7)
	b.call(part(1, part(1, []byte("job/a"))), 7, part(11, number(1, 1), part(2, part(1, []byte("job/a")), number(3, 5))))
	a.call(before(3), 7)

	var got []string
	for _, f := range o.Log.Facts {
		got = append(got, fmt.Sprint(f.Client, " ", f.Service.Kind, " ", f.Path, " ", f.Service.Revision))
	}
	assert.Equal(t, []string{
		"1 key.queued job/a 3", "2 key.queued job/b 4", "2 key.first job/b 2", "1 key.gone job/a 7", "2 key.first job/b 7", "1 key.gone job/a 5", "1 key.first job/a 7",
	}, got)
}

func FuzzAnyBytesAreTolerated(f *testing.F) {
	f.Add(frames(1, join("a")), frames(1, part(1, number(3, 1))))
	f.Add([]byte{0, 0, 1, 0, padded, 0, 0, 0, 1, 200}, frames(1, []byte{10, 200}))
	f.Fuzz(func(t *testing.T, sent, got []byte) {
		c := (&Observer{Log: &history.Log{}}).Tap(1, nil)
		assert.NotPanics(t, func() {
			c.Sent(0, append([]byte(preface), sent...))
			c.Got(0, got)
		})
	})
}
