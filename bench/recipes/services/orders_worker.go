package services

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/go-zookeeper/zk"
)

// work finishes each order of the queue that no other worker has.
func (k *clerk) work(w *watches) (err error) {
	var ids []string
	if k.makes(watchesLate) {
		ids, _, err = k.conn.Children(queueDir)
	} else {
		ids, err = w.children(queueDir)
	}
	if err != nil {
		return err
	}
	slices.Sort(ids)
	for _, id := range ids {
		if err := k.attend(w, id); err != nil {
			return fmt.Errorf("order %s: %w", id, err)
		}
	}
	if k.makes(watchesLate) {
		_, err = w.children(queueDir)
	}
	return err
}

// attend finishes an order, or watches the claim of the worker that has it.
func (k *clerk) attend(w *watches, id string) error {
	if k.handled[id] {
		return nil
	}
	entry, claim := queueDir+"/"+id, claimsDir+"/"+id
	_, err := k.conn.Multi(&zk.CheckVersionRequest{Path: entry, Version: -1}, create(claim, k.ID, zk.FlagEphemeral))
	if ignore(err, zk.ErrNodeExists) != nil {
		return ignore(err, zk.ErrNoNode)
	}
	if err != nil { // the claim may be this worker's, from an attempt that failed
		if _, stat, err := w.get(claim); err != nil || !k.owns(stat) {
			return err
		}
	}
	if k.makes(skipsAfterError) {
		k.handled[id] = true
	}
	if err := k.finish(id); err != nil {
		return err
	}
	k.shop.Notify(id)
	_, err = k.conn.Multi(&zk.DeleteRequest{Path: entry, Version: -1}, &zk.DeleteRequest{Path: claim, Version: -1})
	return err
}

// finish takes an order to its last state. After a conflict it reads the order again.
func (k *clerk) finish(id string) error {
	steps := map[string]func(order) error{placed: k.reserve, reserved: k.pay, paid: k.ship}
	for {
		o, err := k.read(id)
		if err != nil || steps[o.state] == nil {
			return err
		}
		if k.makes(trustsClaim) {
			o.version = -1
		}
		time.Sleep(k.shop.StepTime)
		if err := ignore(steps[o.state](o), zk.ErrBadVersion); err != nil {
			return err
		}
	}
}

func (k *clerk) reserve(o order) error {
	items, version, err := k.stock()
	if err != nil {
		return err
	}
	take := set(stockNode, strconv.Itoa(items-1), version)
	switch {
	case items == 0:
		_, err = k.conn.Multi(o.moveTo(rejected))
	case k.makes(reservesInTwoSteps):
		if _, err = k.conn.Multi(take); err == nil {
			_, err = k.conn.Multi(o.moveTo(reserved))
		}
	default:
		_, err = k.conn.Multi(take, o.moveTo(reserved))
	}
	return err
}

func (k *clerk) pay(o order) (err error) {
	payment := create(paymentsDir+"/"+o.id+"-", "", zk.FlagSequence)
	if !k.makes(paysBeforeCommit) {
		_, err = k.conn.Multi(payment, o.moveTo(paid))
	} else if err = k.ensure(payment); err == nil {
		_, err = k.conn.Multi(o.moveTo(paid))
	}
	return err
}

func (k *clerk) ship(o order) error {
	_, err := k.conn.Multi(o.moveTo(shipped))
	return err
}
