package services

import (
	"fmt"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/zootest"
)

const initialStock = 18

var orderProperties = []zootest.Option{
	zootest.Always("the books balance", func(t *zootest.Tree) error {
		orders := map[string]int{}
		for _, o := range t.Children(ordersDir) {
			orders[o.Data()]++
		}
		stock, err := strconv.Atoi(t.Get(stockNode).Data())
		sold, payments := orders[paid]+orders[shipped], len(t.Children(paymentsDir))
		if err == nil && (stock+orders[reserved]+sold != initialStock || payments != sold) {
			return fmt.Errorf("%d in stock and %d payments, for the orders %v", stock, payments, orders)
		}
		return nil
	}),
	zootest.Always("an order only moves forward", func(t *zootest.Tree) error {
		next := map[string][]string{"": {placed}, placed: {reserved, rejected, cancelled}, reserved: {paid, cancelled}, paid: {shipped}}
		for before, after := range t.Changes(ordersDir + "/*") {
			if !slices.Contains(next[before.Data()], after.Data()) {
				return fmt.Errorf("%s went from %q to %q", after.Name(), before.Data(), after.Data())
			}
		}
		return nil
	}),
}

// Four customers order at about the same times, and cancel every third order.
func TestOrders(t *testing.T) {
	serve := func(p *zootest.Process, c Config) error {
		notify := func(id string) { p.Happened("an order is finished", id) }
		return RunOrders(p.Context(), c, Shop{Stock: initialStock, StepTime: 50 * time.Millisecond, Notify: notify})
	}
	hunt(t, serve, func(u *user) {
		var customers sync.WaitGroup
		defer customers.Wait()
		for customer := range 4 {
			customers.Go(func() { shop(u, customer) })
		}
	}, orderProperties...)
}

func shop(u *user, customer int) {
	for n := range 7 {
		id := fmt.Sprintf("%d.%d", n, customer)
		random := u.p.Seed().Of(id)
		time.Sleep(time.Second + time.Duration(random.Of("order").Below(60))*time.Millisecond)
		if !u.post(customer+n, "/orders/"+id) {
			return
		}
		u.p.Within("an order is finished", id, 2*time.Second)
		if (customer+n)%3 == 0 {
			time.Sleep(time.Duration(random.Of("cancel").Below(120)) * time.Millisecond)
			u.post(customer, "/orders/"+id+"/cancel")
		}
	}
}
