package zkdata

import (
	"bytes"
	"errors"
	"fmt"
	"hash/adler32"
	"slices"

	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// replay applies the transactions of one log that come after s.last. A record is a checksum, a
// length, the transaction and the byte 'B'. The file is preallocated with zeros.
func (s *state) replay(name string, content []byte) error {
	written := len(bytes.TrimRight(content, "\x00"))
	if written == 0 {
		return nil // ZooKeeper stopped before it flushed the header
	}
	if len(content) < headerSize || !bytes.HasPrefix(content, []byte(logMagic)) {
		return errors.New("it is not a transaction log of Apache ZooKeeper")
	}
	for at, first := headerSize, true; at < written; first = false {
		d := wire.NewDecoder(content[at:])
		sum, record, mark := d.Int64(), d.View(), d.Byte()
		next := len(content) - len(d.Rest())
		switch intact := d.Err() == nil && mark == 'B' && sum == int64(adler32.Checksum(record)); {
		case intact:
		case (next > written || d.Err() != nil) && !hasRecord(content[at+1:written]):
			// If a later log has more, the check for gaps notices the loss.
			s.warn("%s: the last record, at byte %d, is incomplete and was left out", name, at)
			return nil
		default:
			return fmt.Errorf("the record at byte %d, after zxid %v, is damaged", at, s.last)
		}
		if err := s.transaction(record, first); err != nil {
			return fmt.Errorf("the record at byte %d: %w", at, err)
		}
		at = next
	}
	return nil
}

// hasRecord looks for an intact record at any offset, which tells a damaged length from a file
// that was cut short.
func hasRecord(b []byte) bool {
	for at := range b {
		d := wire.NewDecoder(b[at:])
		sum, record, mark := d.Int64(), d.View(), d.Byte()
		if mark == 'B' && len(record) > 0 && sum>>32 == 0 && sum == int64(adler32.Checksum(record)) {
			return true
		}
	}
	return false
}

// header is what the operations of a transaction share.
type header struct {
	session wire.SessionID
	zxid    wire.Zxid
	millis  int64
}

// transaction applies one record. ZooKeeper tolerates a skipped zxid within a file; before the
// first record of a file it means that another file is missing.
func (s *state) transaction(record []byte, first bool) error {
	d := wire.NewDecoder(record)
	h := header{session: wire.SessionID(d.Int64())}
	d.Int32() // the client's xid
	h.zxid, h.millis = wire.Zxid(d.Int64()), d.Int64()
	op := wire.OpCode(d.Int32())
	follows := h.zxid == s.last+1 || h.zxid.Epoch() > s.last.Epoch() && h.zxid.Counter() == 1
	switch {
	case d.Err() != nil:
		return d.Err()
	case h.zxid <= s.last:
		return nil
	case first && !follows:
		return fmt.Errorf("the transactions between %v and %v are missing", s.last, h.zxid)
	}
	s.last = h.zxid
	if op == wire.OpMulti {
		return s.multi(h, d)
	}
	return s.apply(h, op, d)
}

// multi applies all operations, or none if one of them is an error.
func (s *state) multi(h header, d *wire.Decoder) error {
	type part struct {
		op   wire.OpCode
		body []byte
	}
	var parts []part
	for count := d.Int32(); count > 0 && d.Err() == nil; count-- {
		parts = append(parts, part{wire.OpCode(d.Int32()), d.View()})
	}
	if d.Err() != nil || slices.ContainsFunc(parts, func(p part) bool { return p.op == wire.OpError }) {
		return d.Err()
	}
	for _, p := range parts {
		if err := s.apply(h, p.op, wire.NewDecoder(p.body)); err != nil {
			return err
		}
	}
	return nil
}

// apply must be idempotent: a fuzzy snapshot may already hold this change, or later ones. So a
// create replaces the node, since the log has all that happened to it afterwards, and a change to
// a missing node is skipped.
func (s *state) apply(h header, op wire.OpCode, d *wire.Decoder) error {
	switch op {
	case wire.OpCreate, wire.OpCreate2, wire.OpCreateContainer, wire.OpCreateTTL:
		return s.create(h, op, d)
	case wire.OpDelete, wire.OpDeleteContainer:
		s.delete(h, wire.Path(d.JavaString()))
	case wire.OpSetData:
		if n, data, version := s.nodes[wire.Path(d.JavaString())], d.Bytes(), d.Int32(); n != nil {
			n.Data, n.Version, n.Mzxid, n.Mtime = data, version, h.zxid, h.millis
		}
	case wire.OpSetACL:
		if n, acl, version := s.nodes[wire.Path(d.JavaString())], readACL(d), d.Int32(); n != nil {
			n.ACL, n.Aversion = acl, version
		}
	case wire.OpCloseSession:
		for p := range s.owned[h.session] {
			if n := s.nodes[p]; n != nil && sessionOf(n.Owner) == h.session {
				s.delete(h, p)
			}
		}
		delete(s.owned, h.session)
	case wire.OpCreateSession, wire.OpCheck, wire.OpError, wire.OpReconfig:
	default:
		return fmt.Errorf("unknown transaction type %d", op)
	}
	return d.Err()
}

func (s *state) create(h header, op wire.OpCode, d *wire.Decoder) error {
	x := tree.Txn{Op: op, Path: wire.Path(d.JavaString()), Data: d.Bytes(), ACL: readACL(d)}
	x.Ephemeral = (op == wire.OpCreate || op == wire.OpCreate2) && d.Bool()
	x.ParentCversion = d.Int32()
	if op == wire.OpCreateTTL {
		x.TTLMillis = d.Int64() & wire.MaxTTLMillis
	}
	if d.Err() != nil || !validPath(x.Path) || x.Path == tree.Root {
		return errors.New("malformed create")
	}
	s.put(&tree.Stored{
		Path: x.Path, Data: x.Data, ACL: x.ACL, Owner: x.StoredOwner(h.session),
		Czxid: h.zxid, Mzxid: h.zxid, Pzxid: h.zxid, Ctime: h.millis, Mtime: h.millis,
	})
	if parent := s.nodes[x.Path.Parent()]; parent != nil && x.ParentCversion > parent.Created {
		parent.Created, parent.Pzxid = x.ParentCversion, h.zxid
	}
	return nil
}

func (s *state) put(n *tree.Stored) {
	s.nodes[n.Path] = n
	if session := sessionOf(n.Owner); session != 0 {
		if s.owned[session] == nil {
			s.owned[session] = map[wire.Path]bool{}
		}
		s.owned[session][n.Path] = true
	}
}

func (s *state) delete(h header, p wire.Path) {
	if !validPath(p) || p == tree.Root {
		return
	}
	delete(s.nodes, p)
	if parent := s.nodes[p.Parent()]; parent != nil {
		parent.Pzxid = max(parent.Pzxid, h.zxid)
	}
}
