package driver

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// In a plan, the operation txn is a round: the client runs as many transactions as its args say, one after the other, and begins
// none after the time that "for" gives it. Their steps follow from the plan's noise and shape, so thousands take a few lines.

// maxPerRound bounds the args of a round.
const maxPerRound = 100_000

func (c *Config) drawRounds(client int, duration time.Duration) (ops []workloads.Op) {
	count, _ := history.ToJSON(c.Times.PerRound()) // a number always encodes
	for at := time.Duration(0); at < duration; at += c.Times.Round {
		ops = append(ops, workloads.Op{Client: client, At: clock.Span(at), Do: workload.Txn, For: clock.Span(c.Times.Round), Args: count})
	}
	return ops
}

func sizeOfRound(op workloads.Op) (count int, err error) {
	if op.Args.Decode(&count) != nil || count < 1 || count > maxPerRound {
		return 0, fmt.Errorf("args must be the number of transactions, 1 to %d", maxPerRound)
	}
	return count, nil
}

// nextTransaction takes a transaction from the round that is due, and ends the round if that is its last.
func (c *Client) nextTransaction() workload.Operation {
	round := c.ops[0]
	if c.current.At != round.At {
		c.inRound = 0
	}
	c.current, c.busy = round, true
	c.inRound++
	random := &keyed{c.key.Of("transaction").Int(uint64(round.At)).Int(c.inRound)}
	count, _ := sizeOfRound(round) // the plan has been admitted
	if c.inRound >= uint64(count) || round.For > 0 && c.Kernel.Now() >= c.origin+clock.Instant(round.At+round.For) {
		c.ops, c.inRound = c.ops[1:], 0
	}
	return c.State.Transaction(random)
}

// listToken matches a bracket or a word. Commas, blanks and quotes only separate them.
var listToken = regexp.MustCompile(`[\[\]()]|[^\[\]()\s,"']+`)

// readLists reads the result of a transaction: a list with a list of numbers for each read, as JSON or as a language prints it.
func readLists(c workload.Call, text string) (r workload.Reply, err error) {
	reads := transactions.Reads(c.Steps)
	wrong := fmt.Errorf("the result of txn must be a list with one list of values for each read, such as [[1001, 1004], []]; this transaction has %d", reads)
	r.Lists = [][]int{}
	depth := 0
	for _, token := range listToken.FindAllString(text, -1) {
		switch value, err := strconv.Atoi(token); {
		case token == "[" || token == "(":
			if depth++; depth == 2 {
				r.Lists = append(r.Lists, []int{})
			}
		case token == "]" || token == ")":
			depth--
		case depth == 1 && slices.Contains(nothing, token):
			r.Lists = append(r.Lists, []int{})
		case depth == 2 && err == nil:
			r.Lists[len(r.Lists)-1] = append(r.Lists[len(r.Lists)-1], value)
		case depth == 2 && errors.Is(err, strconv.ErrRange):
			return r, fmt.Errorf("the value %s does not fit in 64 bits; separate the values of a list", token)
		default:
			return r, wrong
		}
	}
	if depth != 0 || len(r.Lists) != reads {
		return r, wrong
	}
	return r, nil
}
