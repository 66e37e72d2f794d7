package socket

import (
	"encoding/binary"
	"net/netip"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/net/simnet"
)

// NameServer is the address for /etc/resolv.conf. Each stack answers the UDP queries to it, so no partition cuts it off.
var NameServer = netip.AddrFrom4([4]byte{10, 0, 53, 53})

// dockerResolver is the address of Docker's name server, which configurations of proxies name literally.
var dockerResolver = netip.AddrFrom4([4]byte{127, 0, 0, 11})

const dnsPort = 53

func (st *Stack) isNameServer(to netip.AddrPort) bool {
	if to == netip.AddrPortFrom(dockerResolver, dnsPort) {
		return st.cfg.HasDockerResolver != nil && st.cfg.HasDockerResolver()
	}
	return to == netip.AddrPortFrom(NameServer, dnsPort)
}

// Numbers of RFC 1035.
const (
	headerSize = 12
	maxLabel   = 63

	flagResponse           = 0x8000
	flagAuthoritative      = 0x0400
	flagRecursionDesired   = 0x0100
	flagRecursionAvailable = 0x0080

	serverFailure = 2
	noSuchName    = 3

	typeA   = 1
	typePTR = 12
	classIN = 1
)

// query is a DNS query with one question.
type query struct {
	head   []byte // the header and the question, which the response repeats
	labels []string
	typ    uint16
}

func parseQuery(b []byte) (q query, ok bool) {
	if len(b) < headerSize || binary.BigEndian.Uint16(b[2:])&flagResponse != 0 || binary.BigEndian.Uint16(b[4:]) != 1 {
		return q, false
	}
	rest := b[headerSize:]
	for len(rest) > 0 && rest[0] != 0 {
		size := int(rest[0])
		if size > maxLabel || size >= len(rest) {
			return q, false
		}
		q.labels, rest = append(q.labels, string(rest[1:1+size])), rest[1+size:]
	}
	if len(rest) < 5 { // the root label, the type and the class
		return q, false
	}
	q.typ, q.head = binary.BigEndian.Uint16(rest[1:]), b[:len(b)-len(rest)+5]
	return q, true
}

// answerQuery ignores a malformed query.
func (st *Stack) answerQuery(d simnet.Datagram) {
	q, ok := parseQuery(d.Data)
	switch faults := st.cfg.Names.Faults; {
	case !ok:
	case faults != nil && faults.Watch != nil:
		faults.Watch(st.cfg.Host, func() { st.respond(d.Flow, q) })
	default:
		st.respond(d.Flow, q)
	}
}

func (st *Stack) respond(asked simnet.Flow, q query) {
	host := st.cfg.Host
	records, code := st.cfg.Names.records(q)
	delay, fail := st.cfg.Names.Faults.Query(host.Name())
	if fail {
		records, code = nil, serverFailure
	}
	host.SendDatagram(host, simnet.Datagram{Flow: simnet.Flow{From: asked.To, To: asked.From}, Data: q.response(code, records)}, delay)
}

// records returns the data of the records that answer a query, and the response code. A name has only A or PTR records.
func (n Names) records(q query) (records [][]byte, code uint16) {
	if address, ok := reverseAddress(q.labels); ok {
		name := n.Reverse(address)
		if name == "" {
			return nil, noSuchName
		}
		if q.typ == typePTR {
			records = append(records, encodeName(name))
		}
		return records, 0
	}
	addresses := n.Lookup(strings.Join(q.labels, "."))
	if addresses == nil {
		return nil, noSuchName
	}
	for _, a := range addresses {
		if ip, err := netip.ParseAddr(a); err == nil && q.typ == typeA {
			records = append(records, ip.AsSlice())
		}
	}
	return records, 0
}

// reverseAddress decodes a name in in-addr.arpa.
func reverseAddress(labels []string) (netip.Addr, bool) {
	if len(labels) != 6 || !strings.EqualFold(labels[4]+"."+labels[5], "in-addr.arpa") {
		return netip.Addr{}, false
	}
	ip, err := netip.ParseAddr(labels[3] + "." + labels[2] + "." + labels[1] + "." + labels[0])
	return ip, err == nil
}

func encodeName(name string) (b []byte) {
	for label := range strings.SplitSeq(name, ".") {
		b = append(append(b, byte(len(label))), label...)
	}
	return append(b, 0)
}

// response gives every record a time to live of 0, because a host can move at any time.
func (q query) response(code uint16, records [][]byte) []byte {
	b := slices.Clone(q.head)
	flags := binary.BigEndian.Uint16(b[2:])&flagRecursionDesired | flagResponse | flagAuthoritative | flagRecursionAvailable
	binary.BigEndian.PutUint16(b[2:], flags|code)
	binary.BigEndian.PutUint16(b[6:], uint16(len(records)))
	clear(b[8:headerSize]) // no authority or additional records
	for _, data := range records {
		b = append(b, 0xc0, headerSize) // points to the name in the question
		b = binary.BigEndian.AppendUint16(b, q.typ)
		b = binary.BigEndian.AppendUint16(b, classIN)
		b = binary.BigEndian.AppendUint32(b, 0)
		b = append(binary.BigEndian.AppendUint16(b, uint16(len(data))), data...)
	}
	return b
}
