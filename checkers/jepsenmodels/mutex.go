package models

import (
	"github.com/zoobreak/zoobreak/checkers/internal/linearize"
	"github.com/zoobreak/zoobreak/history/jepsen"
)

var (
	// twoHolders and its shape are those of the checker belief, so that a signature is the same in every format.
	twoHolders = rule{"ME-belief", "At any snapshot in time no two clients think they hold the same lock."}
	linMutex   = rule{"LIN-mutex", "Only a lock that is held can be released."}
)

const twoHoldersShape = "overlap with a live session"

type lockState uint8

const (
	lockUnknown lockState = iota
	lockFree
	lockHeld
)

func acquire(s lockState) (lockState, bool) { return lockHeld, s != lockHeld }
func release(s lockState) (lockState, bool) { return lockFree, s != lockFree }

func acquires(op *jepsen.Op) bool { return op.F == "acquire" || op.F == "lock" }

// checkMutex follows Knossos: the lock has no owner and is not reentrant, and a failed release leaves it held.
func checkMutex(c *checker, ops []*jepsen.Op) error {
	p := linearize.Problem[lockState]{Initial: lockFree, Unknown: lockUnknown}
	ops = filter(ops, notFailed)
	for _, op := range ops {
		step := linearize.Op[lockState]{Call: op.From, Return: returned(op), Class: op.F, Step: release}
		if acquires(op) {
			step.Step = acquire
		}
		p.Ops = append(p.Ops, step)
	}
	switch result := linearize.Check(p); {
	case result.Verdict == linearize.Linearizable:
	case acquires(ops[result.Stuck]):
		c.stuck(twoHolders, twoHoldersShape, result, ops)
	default:
		c.stuck(linMutex, "release", result, ops)
	}
	return nil
}
