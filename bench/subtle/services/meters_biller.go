package services

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

const (
	periodLasts = 2 * time.Second
	// batchesPerWrite keeps a multi below ZooKeeper's limit of size.
	batchesPerWrite = 2
)

// invoice is the data of /invoices/PERIOD. It is created when the period closes, and takes in the period's batches.
type invoice struct {
	Calls []string
	Final bool
}

func invoicePath(period int32) string { return fmt.Sprint("/invoices/", period) }

type biller struct {
	*instance
	started bool
	sent    int32         // the periods before this one have final invoices, which were sent
	closes  time.Duration // when the open period ends; 0 while it has no usage
}

func (b *biller) round() error {
	period, err := b.watch("/period")
	if err != nil {
		return err
	}
	if !b.started && period.Version > 0 {
		if err := b.resume(period.Version - 1); err != nil {
			return err
		}
	}
	b.started = true
	for ; b.sent < period.Version; b.sent++ {
		if err := b.bill(b.sent); err != nil {
			return err
		}
	}
	batches, err := b.children("/usage")
	if err != nil || len(batches) == 0 {
		return err
	}
	if b.closes == 0 {
		b.closes = b.p.Elapsed() + periodLasts
	}
	if !b.due(b.closes) {
		return nil
	}
	b.closes = 0
	return b.commit(set("/period", "", period.Version), create(invoicePath(period.Version), encode(invoice{})))
}

// resume goes on with the last closed period. A period closes only after the invoice before it was sent.
func (b *biller) resume(period int32) error {
	found, err := b.get(invoicePath(period))
	if err != nil {
		return err
	}
	b.sent = period
	switch final := decode[invoice](found.data).Final; {
	case final && b.makes(finalMeansSent):
		b.sent++
	case !final && b.makes(discardsDraft):
		return b.commit(set(invoicePath(period), encode(invoice{}), found.Version))
	}
	return nil
}

// bill completes the invoice of a closed period from wherever it stands, and sends it. Sending it again does no harm.
func (b *biller) bill(period int32) error {
	path := invoicePath(period)
	found, err := b.get(path)
	if err != nil {
		return err
	}
	batches, err := b.children("/usage")
	if err != nil {
		return err
	}
	batches = slices.DeleteFunc(batches, func(name string) bool { return !strings.HasPrefix(name, fmt.Sprint(period, "-")) })
	draft := decode[invoice](found.data)
	for version := found.Version; !draft.Final; version++ {
		n := min(len(batches), batchesPerWrite)
		draft.Final = n == len(batches)
		removals, err := b.takeIn(&draft, batches[:n])
		if err != nil {
			return err
		}
		if err := b.commit(append(removals, set(path, encode(draft), version))...); err != nil {
			return err
		}
		batches = batches[n:]
	}
	for _, call := range draft.Calls {
		b.p.Happened("a recorded call is invoiced", call)
	}
	return nil
}

// takeIn adds the calls of some batches to a draft, and returns the operations that delete those batches.
func (b *biller) takeIn(draft *invoice, batches []string) (removals []operation, err error) {
	for _, name := range batches {
		batch, err := b.get("/usage/" + name)
		if err != nil {
			return nil, err
		}
		draft.Calls = append(draft.Calls, strings.Fields(batch.data)...)
		removals = append(removals, remove("/usage/"+name))
	}
	return removals, nil
}
