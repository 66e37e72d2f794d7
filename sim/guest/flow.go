package guest

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Arrived declares that the program is about to enter a barrier for that many processes. None may pass before all have
// arrived, and then all must pass once the faults are over. A program gives up by returning, or with Retract.
//
// Each round may have its own name. Otherwise, arriving again after Passed begins the next round.
// The declarations of barriers and queues never block.
func (p *Process) Arrived(barrier string, parties int) {
	if parties < 1 {
		panic(fmt.Sprintf("guest: %s calls Arrived with %d parties for %q; there must be at least 1", p.spec.Name, parties, barrier))
	}
	p.record(record.Flow{Kind: factkind.DeclaredArrived, Name: barrier, Parties: parties})
}

// Passed declares that the barrier has let the program through.
func (p *Process) Passed(barrier string) {
	p.record(record.Flow{Kind: factkind.DeclaredPassed, Name: barrier})
}

// Leaving declares that the program is about to leave a double barrier that it has passed.
func (p *Process) Leaving(barrier string) {
	p.record(record.Flow{Kind: factkind.DeclaredLeaving, Name: barrier})
}

// Left declares that the program has left a double barrier. Every other process that passed in this round must have declared
// Leaving, unless it gave up, was killed or lost its session.
func (p *Process) Left(barrier string) {
	p.record(record.Flow{Kind: factkind.DeclaredLeft, Name: barrier})
}

// Enqueuing declares that the program is about to put an item into a queue. From now on the item may be processed, even if the
// put fails. Item identifies it in the whole run.
func (p *Process) Enqueuing(queue, item string) {
	p.record(record.Flow{Kind: factkind.DeclaredEnqueuing, Name: queue, Item: item})
}

// Enqueued declares that the put was acknowledged, so the item must be processed once the faults are over. Leave it out for a
// queue that may lose items.
func (p *Process) Enqueued(queue, item string) {
	p.record(record.Flow{Kind: factkind.DeclaredEnqueued, Name: queue, Item: item})
}

// Processed declares that the program has finished its work on an item. It counts as a consumer of the queue until it returns
// or calls Retract.
func (p *Process) Processed(queue, item string) {
	p.record(record.Flow{Kind: factkind.DeclaredProcessed, Name: queue, Item: item})
}

// AtMostOnce declares that no item of the queue is processed twice. An item may then be lost with a process that is killed,
// because no program can remove an item and declare that in one step.
func (p *Process) AtMostOnce(queue string) {
	p.record(record.Flow{Kind: factkind.DeclaredAtMostOnce, Name: queue})
}
