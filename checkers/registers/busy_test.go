package registers

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/wire"
)

// both has the same operations twice: on a register, and as calls on a znode with their zxids.
type both struct{ registers, calls history.Log }

func (b *both) ask(op history.Op) history.Handle {
	call, register := op, op
	call.Kind, call.Path = history.Call, "/r"
	if register.Kind, register.Name = edn.RegisterWrite, "r"; op.Name == "get" {
		register.Kind = edn.RegisterRead
	}
	b.registers.Call(0, register)
	return b.calls.Call(0, call)
}

func (b *both) answer(h history.Handle, with history.Op) {
	for _, l := range []*history.Log{&b.registers, &b.calls} {
		l.Return(h, 0, history.OK, func(op *history.Op) { op.Text, op.Version, op.Zxid = with.Text, with.Version, with.Zxid })
	}
}

// user is a client that asks for the next thing as soon as it is answered.
type user struct {
	op    history.Op
	asked history.Handle
	done  bool // it has taken effect
}

// busy are operations of several clients, each of which takes effect at some moment until it is answered.
func busy(ops, clients int) *both {
	b, luck := &both{}, rng.New(1)
	now := history.Op{Client: clients + 1, Session: wire.SessionID(clients + 1), Xid: 1, Tries: 1, Name: "create", Text: "0", Zxid: 1}
	b.answer(b.ask(now), now)
	ask := func(u *user, client int) {
		n := len(b.calls.Ops)
		u.op = history.Op{Client: client + 1, Session: wire.SessionID(client + 1), Xid: int32(n), Tries: 1, Name: "get"}
		if n%2 == 0 {
			u.op.Name, u.op.Text = "set", fmt.Sprint(n)
		}
		u.asked, u.done = b.ask(u.op), false
	}
	goOn := func(u *user) {
		if u.done {
			b.answer(u.asked, u.op)
			return
		}
		if u.op.Name == "set" {
			now.Text, now.Version, now.Zxid = u.op.Text, now.Version+1, now.Zxid+1
		}
		u.op.Text, u.op.Version, u.op.Zxid, u.done = now.Text, now.Version, now.Zxid, true
	}
	users := make([]user, clients)
	for client := range users {
		ask(&users[client], client)
	}
	for i := uint64(0); len(b.calls.Ops) < ops; i++ {
		client := int(luck.Int(i).Below(uint64(clients)))
		u := &users[client]
		answered := u.done
		if goOn(u); answered {
			ask(u, client)
		}
	}
	for i := range users {
		if !users[i].done {
			goOn(&users[i])
		}
		goOn(&users[i])
	}
	return b
}
