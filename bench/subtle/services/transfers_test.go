package services

import (
	"fmt"
	"testing"

	"github.com/zoobreak/zoobreak/zootest"
)

func TestTransfers(t *testing.T) {
	hunt(t, Transfers,
		zootest.Always("a decision is final", decisionsAreFinal),
		zootest.Eventually("the books balance", booksBalance),
		empties("all transfers are settled", "/transfers"))
}

func decisionsAreFinal(t *zootest.Tree) error {
	for before, after := range t.Changes("/transfers/*") {
		was, is := decode[transfer](before.Data()).State, decode[transfer](after.Data()).State
		if before.Exists() && after.Exists() && was != pending && is != was {
			return fmt.Errorf("%s was %s, and is %s", after.Name(), was, is)
		}
	}
	return nil
}

func booksBalance(t *zootest.Tree) error {
	total := 0
	for _, n := range t.Children("/accounts") {
		a := decode[account](n.Data())
		if len(a.Marks) > 0 {
			return fmt.Errorf("%s is not settled: %v", n.Name(), a.Marks)
		}
		total += a.Balance
	}
	if total != openingBalance*len(accounts) {
		return fmt.Errorf("the accounts have %d in all", total)
	}
	return nil
}
