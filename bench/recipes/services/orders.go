package services

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"time"

	"github.com/go-zookeeper/zk"
)

// The nodes of the order service.
const (
	stockNode   = "/stock"    // the number of items that no order has
	ordersDir   = "/orders"   // the state of each order
	queueDir    = "/queue"    // a node for each order that a worker must still look at
	claimsDir   = "/claims"   // an ephemeral node for each order that a worker has
	paymentsDir = "/payments" // the ledger: a sequential node for each payment
)

// The states of an order. It has one item while it is reserved, paid or shipped.
const (
	placed    = "placed"
	reserved  = "reserved"
	paid      = "paid"
	shipped   = "shipped"
	rejected  = "rejected"  // nothing was in stock
	cancelled = "cancelled" // by the customer, before the payment
)

// Shop configures the order service.
type Shop struct {
	Stock    int           // set by the first instance to start
	StepTime time.Duration // what the warehouse or the bank needs for a step
	// Notify tells the customer that an order has reached its last state. It is called at least once for each.
	Notify func(order string)
}

// clerk is an instance of the order service. Each step commits on condition of the order's version, so claims only save work.
type clerk struct {
	*instance
	shop    Shop
	handled map[string]bool // for skipsAfterError
}

// RunOrders runs an instance until ctx ends. Both requests are idempotent.
//
//	POST /orders/{id}          places an order for one item
//	POST /orders/{id}/cancel   cancels it, unless it is paid
func RunOrders(ctx context.Context, c Config, shop Shop) error {
	in := connect(ctx, c)
	if in == nil {
		return c.Listener.Close()
	}
	k := &clerk{instance: in, shop: shop, handled: map[string]bool{}}
	api := http.NewServeMux()
	api.Handle("POST /orders/{id}", handle(k.submit))
	api.Handle("POST /orders/{id}/cancel", handle(k.cancel))
	layout := []*zk.CreateRequest{
		create(stockNode, strconv.Itoa(shop.Stock), 0), create(ordersDir, "", 0), create(queueDir, "", 0),
		create(claimsDir, "", 0), create(paymentsDir, "", 0),
	}
	return in.run(ctx, layout, api, k.work)
}

// order is one as it was read.
type order struct {
	id, state string
	version   int32
}

func (o order) moveTo(state string) *zk.SetDataRequest {
	return set(ordersDir+"/"+o.id, state, o.version)
}

func (k *clerk) read(id string) (order, error) {
	state, stat, err := k.conn.Get(ordersDir + "/" + id)
	if err != nil {
		return order{}, err
	}
	return order{id: id, state: string(state), version: stat.Version}, nil
}

func (k *clerk) submit(r *http.Request) (err error) {
	id := r.PathValue("id")
	node, entry := create(ordersDir+"/"+id, placed, 0), create(queueDir+"/"+id, "", 0)
	if k.makes(submitsInTwoSteps) {
		if _, err = k.conn.Create(node.Path, node.Data, 0, openACL); err == nil {
			err = k.ensure(entry)
		}
	} else {
		_, err = k.conn.Multi(node, entry)
	}
	switch {
	case errors.Is(err, zk.ErrConnectionClosed) && k.makes(acknowledgesUnknown):
		return nil
	case errors.Is(err, zk.ErrNodeExists) && k.makes(overwritesOrder):
		_, err = k.conn.Set(node.Path, node.Data, -1)
	}
	return ignore(err, zk.ErrNodeExists)
}

func (k *clerk) cancel(r *http.Request) error {
	o, err := k.read(r.PathValue("id"))
	switch {
	case err != nil:
		return err
	case o.state == placed:
		_, err = k.conn.Multi(o.moveTo(cancelled))
	case o.state == reserved, o.state == cancelled && k.makes(cancelsTwice):
		err = k.restock(o)
	}
	return err
}

func (k *clerk) restock(o order) error {
	items, version, err := k.stock()
	if err == nil {
		_, err = k.conn.Multi(o.moveTo(cancelled), set(stockNode, strconv.Itoa(items+1), version))
	}
	return err
}

func (k *clerk) stock() (items int, version int32, err error) {
	data, stat, err := k.conn.Get(stockNode)
	if err != nil {
		return 0, 0, err
	}
	items, err = strconv.Atoi(string(data))
	if k.makes(overwritesStock) {
		return items, -1, err
	}
	return items, stat.Version, err
}
