package zootest

import (
	"context"
	"errors"

	"github.com/zoobreak/zoobreak/workloads/workload"
)

// Workload is a [Register], [Set], [Log], [Queue] or [Transactions]: the clients of a [Cluster], their checker and a final read after the
// faults. You write the functions that call your client, of type C.
//
// Open connects to a host of the first server role, and may be nil if C needs no setup. After any error the client is
// closed, if C has a Close method, and another is opened. An error means that the operation may or may not take effect.
// Calls should return when their context ends. Values are decimal numbers, and each is written once.
//
// In a cluster without Servers the workload tests a storage engine. One process with a disk calls Open, which opens the
// engine at p.Dir(), and several goroutines share the result. If Close returns an error, the process exits and is restarted.
type Workload interface {
	admit() error
	describe() workload.Workload
	open(p *Process, host string) (connection, error)
}

// connection is an open client of a workload.
type connection struct {
	do    func(context.Context, workload.Call) (workload.Reply, error)
	close func() error
}

func connect[C any](open func(*Process, string) (C, error), p *Process, host string, do func(context.Context, C, workload.Call) (workload.Reply, error)) (connection, error) {
	var client C
	c := connection{
		do:    func(ctx context.Context, call workload.Call) (workload.Reply, error) { return do(ctx, client, call) },
		close: func() error { return nil },
	}
	if open == nil {
		return c, nil
	}
	client, err := open(p, host)
	switch closer := any(client).(type) {
	case interface{ Close() }:
		c.close = func() error {
			closer.Close()
			return nil
		}
	case interface{ Close() error }:
		c.close = closer.Close
	}
	return c, err
}

// Register is the [Workload] of a key-value store. Operations on each key must be linearizable.
type Register[C any] struct {
	Open  func(p *Process, host string) (C, error)
	Write func(ctx context.Context, client C, key, value string) error
	// Read returns "" for a key that does not exist.
	Read func(ctx context.Context, client C, key string) (string, error)
	// CompareAndSet is optional. It writes the value if the key holds old, and reports whether it did.
	CompareAndSet func(ctx context.Context, client C, key, old, value string) (bool, error)
}

func (w Register[C]) admit() error {
	if w.Write == nil || w.Read == nil {
		return errors.New("a Register needs Write and Read")
	}
	return nil
}

func (w Register[C]) describe() workload.Workload {
	return workload.Workload{Kind: workload.Register, CompareAndSet: w.CompareAndSet != nil}
}

func (w Register[C]) open(p *Process, host string) (connection, error) {
	return connect(w.Open, p, host, w.do)
}

func (w Register[C]) do(ctx context.Context, client C, c workload.Call) (r workload.Reply, err error) {
	switch c.Name {
	case workload.Write:
		err = w.Write(ctx, client, c.Key, c.Value)
	case workload.Read:
		r.Value, err = w.Read(ctx, client, c.Key)
	default:
		var swapped bool
		swapped, err = w.CompareAndSet(ctx, client, c.Key, c.Old, c.Value)
		r.Refused = err == nil && !swapped
	}
	return r, err
}

// Set is the [Workload] that asks least: after the faults, every acknowledged value must be there, and none that was
// never written. It suits any store, also an eventually consistent one.
type Set[C any] struct {
	Open func(p *Process, host string) (C, error)
	Add  func(ctx context.Context, client C, value string) error
	// Read returns all values, in any order.
	Read func(ctx context.Context, client C) ([]string, error)
}

func (w Set[C]) admit() error {
	if w.Add == nil || w.Read == nil {
		return errors.New("a Set needs Add and Read")
	}
	return nil
}

func (w Set[C]) describe() workload.Workload {
	return workload.Workload{Kind: workload.Set}
}

func (w Set[C]) open(p *Process, host string) (connection, error) {
	return connect(w.Open, p, host, w.do)
}

func (w Set[C]) do(ctx context.Context, client C, c workload.Call) (r workload.Reply, err error) {
	if c.Name == workload.Add {
		return r, w.Add(ctx, client, c.Value)
	}
	r.Values, err = w.Read(ctx, client)
	return r, err
}

// Log is the [Workload] of an append-only log or stream. It checks what [Set] does, and that each value has one offset,
// each offset one value, and a later append a higher offset. Offsets may have gaps, and reads may be stale.
type Log[C any] struct {
	Open   func(p *Process, host string) (C, error)
	Append func(ctx context.Context, client C, value string) (offset int64, err error)
	// Read returns all values, by offset.
	Read func(ctx context.Context, client C) (map[int64]string, error)
}

func (w Log[C]) admit() error {
	if w.Append == nil || w.Read == nil {
		return errors.New("a Log needs Append and Read")
	}
	return nil
}

func (w Log[C]) describe() workload.Workload {
	return workload.Workload{Kind: workload.Log}
}

func (w Log[C]) open(p *Process, host string) (connection, error) {
	return connect(w.Open, p, host, w.do)
}

func (w Log[C]) do(ctx context.Context, client C, c workload.Call) (r workload.Reply, err error) {
	if c.Name == workload.Append {
		r.Offset, err = w.Append(ctx, client, c.Value)
	} else {
		r.Entries, err = w.Read(ctx, client)
	}
	return r, err
}

// Queue is the [Workload] of a message queue, which is drained after the faults. Every acknowledged value must be
// delivered at least once, and none that was never written.
type Queue[C any] struct {
	Open    func(p *Process, host string) (C, error)
	Enqueue func(ctx context.Context, client C, value string) error
	// Dequeue returns "" and no error if the queue is empty.
	Dequeue func(ctx context.Context, client C) (string, error)
	// Ack, if set, confirms the value that the client dequeued last, and the queue must keep a value until then. Without it
	// Dequeue removes the value, so each Dequeue that fails excuses one lost value.
	Ack func(ctx context.Context, client C, value string) error
	// FIFO also demands that each value is delivered once, and in order. It excludes Ack, which implies redelivery.
	FIFO bool
}

func (w Queue[C]) admit() error {
	switch {
	case w.Enqueue == nil || w.Dequeue == nil:
		return errors.New("a Queue needs Enqueue and Dequeue")
	case w.FIFO && w.Ack != nil:
		return errors.New("a Queue cannot have both FIFO and Ack: a value whose ack is lost is delivered again")
	}
	return nil
}

func (w Queue[C]) describe() workload.Workload {
	return workload.Workload{Kind: workload.Queue, Acks: w.Ack != nil, FIFO: w.FIFO}
}

func (w Queue[C]) open(p *Process, host string) (connection, error) {
	return connect(w.Open, p, host, w.do)
}

func (w Queue[C]) do(ctx context.Context, client C, c workload.Call) (r workload.Reply, err error) {
	switch c.Name {
	case workload.Enqueue:
		err = w.Enqueue(ctx, client, c.Value)
	case workload.Dequeue:
		r.Value, err = w.Dequeue(ctx, client)
	default:
		err = w.Ack(ctx, client, c.Value)
	}
	return r, err
}
