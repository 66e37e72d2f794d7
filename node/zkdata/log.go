package zkdata

import (
	"bytes"
	"errors"
	"fmt"
	"hash/adler32"

	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// replay applies the transactions of one log that come after s.last.
func (s *state) replay(name string, content []byte) error {
	first := true
	err := eachRecord(content, func(record []byte) error {
		defer func() { first = false }()
		return s.transaction(record, first)
	})
	switch bad := new(badRecord); {
	case !errors.As(err, &bad):
		return err
	case bad.incomplete: // if a later log has more, the check for gaps notices the loss
		s.warn("%s: the last record, at byte %d, is incomplete and was left out", name, bad.at)
		return nil
	default:
		return fmt.Errorf("the record at byte %d, after zxid %v, is damaged", bad.at, s.last)
	}
}

// badRecord is a record that cannot be read.
type badRecord struct {
	at         int
	incomplete bool // it is the last, and was cut short
}

func (b *badRecord) Error() string { return fmt.Sprintf("the record at byte %d is damaged", b.at) }

// eachRecord visits the transactions of a log. A record is a checksum, a length, the transaction and the byte 'B'. The
// file is preallocated with zeros.
func eachRecord(content []byte, visit func(record []byte) error) error {
	written := len(bytes.TrimRight(content, "\x00"))
	if written == 0 {
		return nil // ZooKeeper stopped before it flushed the header
	}
	if len(content) < headerSize || !bytes.HasPrefix(content, []byte(logMagic)) {
		return errors.New("it is not a transaction log of Apache ZooKeeper")
	}
	for at := headerSize; at < written; {
		d := wire.NewDecoder(content[at:])
		sum, record, mark := d.Int64(), d.View(), d.Byte()
		next := len(content) - len(d.Rest())
		if d.Err() != nil || mark != 'B' || sum != int64(adler32.Checksum(record)) {
			return &badRecord{at, (next > written || d.Err() != nil) && !hasRecord(content[at+1:written])}
		}
		if err := visit(record); err != nil {
			return fmt.Errorf("the record at byte %d: %w", at, err)
		}
		at = next
	}
	return nil
}

// Transactions returns those of a log in the order in which they were written, up to the first that cannot be read.
func Transactions(content []byte) (all []tree.Txn, err error) {
	err = eachRecord(content, func(record []byte) error {
		x, err := DecodeTxn(record)
		if err == nil {
			all = append(all, x)
		}
		return err
	})
	return all, err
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

// transaction applies one record. ZooKeeper tolerates a skipped zxid within a file; before the
// first record of a file it means that another file is missing.
func (s *state) transaction(record []byte, first bool) error {
	x, err := DecodeTxn(record)
	s.logged = max(s.logged, x.Zxid)
	follows := x.Zxid == s.last+1 || x.Zxid.Epoch() > s.last.Epoch() && x.Zxid.Counter() == 1
	switch {
	case x.Zxid > 0 && x.Zxid <= s.last:
		return nil
	case err != nil:
		return err
	case first && !follows:
		return fmt.Errorf("the transactions between %v and %v are missing", s.last, x.Zxid)
	}
	s.last = x.Zxid
	for _, op := range Operations(x) {
		s.apply(op)
	}
	return nil
}

// apply must be idempotent: a fuzzy snapshot may already hold this change, or later ones. So a
// create replaces the node, since the log has all that happened to it afterwards, and a change to
// a missing node is skipped.
func (s *state) apply(x tree.Txn) {
	switch n := s.nodes[x.Path]; x.Op {
	case wire.OpCreate, wire.OpCreateContainer, wire.OpCreateTTL:
		s.create(x)
	case wire.OpDelete, wire.OpDeleteContainer:
		s.delete(x.Zxid, x.Path)
	case wire.OpSetData:
		if n != nil {
			n.Data, n.Version, n.Mzxid, n.Mtime = x.Data, x.Version, x.Zxid, x.Millis
		}
	case wire.OpSetACL:
		if n != nil {
			n.ACL, n.Aversion = x.ACL, x.Version
		}
	case wire.OpCloseSession:
		for p := range s.owned[x.Session] {
			if n := s.nodes[p]; n != nil && sessionOf(n.Owner) == x.Session {
				s.delete(x.Zxid, p)
			}
		}
		delete(s.owned, x.Session)
	}
}

func (s *state) create(x tree.Txn) {
	s.put(&tree.Stored{
		Path: x.Path, Data: x.Data, ACL: x.ACL, Owner: x.StoredOwner(x.Session),
		Czxid: x.Zxid, Mzxid: x.Zxid, Pzxid: x.Zxid, Ctime: x.Millis, Mtime: x.Millis,
	})
	if parent := s.nodes[x.Path.Parent()]; parent != nil && x.ParentCversion > parent.Created {
		parent.Created, parent.Pzxid = x.ParentCversion, x.Zxid
	}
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

func (s *state) delete(z wire.Zxid, p wire.Path) {
	if !validPath(p) || p == tree.Root {
		return
	}
	delete(s.nodes, p)
	if parent := s.nodes[p.Parent()]; parent != nil {
		parent.Pzxid = max(parent.Pzxid, z)
	}
}
