package zkdata

import (
	"errors"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// DecodeTxn reads a transaction as it is in a log or a proposal. After an error the result still has the header, if
// that could be read.
func DecodeTxn(record []byte) (tree.Txn, error) {
	d := wire.NewDecoder(record)
	x := tree.Txn{Session: wire.SessionID(d.Int64()), Xid: d.Int32(), Zxid: wire.Zxid(d.Int64()), Millis: d.Int64(), Op: wire.OpCode(d.Int32())}
	if d.Err() != nil {
		return tree.Txn{}, d.Err()
	}
	if x.Op != wire.OpMulti {
		err := decodeBody(&x, d)
		return x, err
	}
	for count := d.Int32(); count > 0 && d.Err() == nil; count-- {
		part := tree.Txn{Session: x.Session, Zxid: x.Zxid, Millis: x.Millis, Op: wire.OpCode(d.Int32())}
		if body := d.View(); d.Err() == nil {
			if err := decodeBody(&part, wire.NewDecoder(body)); err != nil {
				return x, err
			}
		}
		x.Ops = append(x.Ops, part)
	}
	return x, d.Err()
}

func decodeBody(x *tree.Txn, d *wire.Decoder) error {
	switch x.Op {
	case wire.OpCreate, wire.OpCreate2, wire.OpCreateContainer, wire.OpCreateTTL:
		return decodeCreate(x, d)
	case wire.OpDelete, wire.OpDeleteContainer:
		x.Path = wire.Path(d.JavaString())
	case wire.OpSetData, wire.OpReconfig:
		x.Path, x.Data, x.Version = wire.Path(d.JavaString()), d.Bytes(), d.Int32()
	case wire.OpSetACL:
		x.Path, x.ACL, x.Version = wire.Path(d.JavaString()), readACL(d), d.Int32()
	case wire.OpError:
		x.Code = wire.Code(d.Int32())
	case wire.OpCloseSession:
		for _, p := range wire.NewDecoder(d.Rest()).JavaStrings() { // releases before 3.6 have no list
			x.Deletes = append(x.Deletes, wire.Path(p))
		}
	case wire.OpCreateSession, wire.OpCheck:
	default:
		return fmt.Errorf("unknown transaction type %d", x.Op)
	}
	return d.Err()
}

func decodeCreate(x *tree.Txn, d *wire.Decoder) error {
	if x.Op == wire.OpCreate2 {
		x.Op = wire.OpCreate
	}
	x.Path, x.Data, x.ACL = wire.Path(d.JavaString()), d.Bytes(), readACL(d)
	x.Ephemeral = x.Op == wire.OpCreate && d.Bool()
	x.ParentCversion = d.Int32()
	if x.Op == wire.OpCreateTTL {
		x.TTLMillis = d.Int64() & wire.MaxTTLMillis
	}
	if d.Err() != nil || !validPath(x.Path) || x.Path == tree.Root {
		return errors.New("malformed create")
	}
	return nil
}

// Operations returns what a transaction does. A multi does nothing if one of its parts is an error.
func Operations(x tree.Txn) []tree.Txn {
	switch {
	case x.Op != wire.OpMulti:
		return []tree.Txn{x}
	case slices.ContainsFunc(x.Ops, func(part tree.Txn) bool { return part.Op == wire.OpError }):
		return nil
	}
	return x.Ops
}
