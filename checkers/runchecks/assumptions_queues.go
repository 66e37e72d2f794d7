package runchecks

import (
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
)

// The rules of queues assume that a name identifies an item in the whole run. Two puts of one name may be two items, or two tries
// to put the same one, so the rules allow both.

// itemName is all that was declared under one name in one queue.
type itemName struct {
	queue     string
	id        string
	puts      []*history.Fact // the first declaration of each; a retry is none
	isOpen    map[int]uint64  // by producer, the position of its put that is not acknowledged
	acks      int             // of different puts
	processed int
}

func (it *itemName) see(f *history.Fact, deaths history.Deaths) {
	if f.Kind == factkind.DeclaredProcessed {
		it.processed++
		return
	}
	if since, open := it.isOpen[f.Client]; !open || deaths.Between(f.Client, since, f.Seq) {
		it.puts, it.isOpen[f.Client] = append(it.puts, f), f.Seq
	}
	if f.Kind == factkind.DeclaredEnqueued {
		it.acks++
		delete(it.isOpen, f.Client)
	}
}

// itemNames returns them in the order of their first use, and the queues that are declared at-most-once.
func itemNames(log *history.Log) (all []*itemName, atMostOnce []string) {
	var deaths history.Deaths
	named := map[[2]string]*itemName{}
	for i := range log.Facts {
		f := &log.Facts[i]
		if f.Kind == factkind.DeclaredAtMostOnce && !slices.Contains(atMostOnce, string(f.Path)) {
			atMostOnce = append(atMostOnce, string(f.Path))
		}
		isStep := f.Kind == factkind.DeclaredEnqueuing || f.Kind == factkind.DeclaredEnqueued || f.Kind == factkind.DeclaredProcessed
		if !isStep || f.Guest == nil {
			continue
		}
		if len(all) == 0 {
			deaths = log.Deaths()
		}
		key := [2]string{string(f.Path), f.Guest.Data}
		if named[key] == nil {
			named[key] = &itemName{queue: string(f.Path), id: f.Guest.Data, isOpen: map[int]uint64{}}
			all = append(all, named[key])
		}
		named[key].see(f, deaths)
	}
	return all, atMostOnce
}

func assumptionsOfQueues(log *history.Log) (all []history.Warning) {
	items, atMostOnce := itemNames(log)
	unused := slices.IndexFunc(atMostOnce, func(queue string) bool {
		return !slices.ContainsFunc(items, func(it *itemName) bool { return it.queue == queue })
	})
	for _, it := range items {
		var w history.Warning
		switch once := slices.Contains(atMostOnce, it.queue); {
		case once && it.processed > 1 && it.processed <= len(it.puts):
			w = it.reused(log, "it was processed more than once, and item-once cannot tell whether that is wrong")
		case it.processed > 0 && it.processed < it.acks:
			w = it.reused(log, "it was processed less often than that, and item-processed cannot tell whether an item is lost")
		case !once && it.processed > 1 && unused >= 0 && sameQueue(it.queue, atMostOnce[unused]):
			w = brokenAssumption("at-most-once names a queue without items", "spell the name of the queue alike in all declarations",
				"%q of %s was processed more than once, which is not checked because at-most-once was declared for %s", it.id, it.queue, atMostOnce[unused])
		default:
			continue
		}
		if !slices.ContainsFunc(all, w.Same) {
			all = append(all, w)
		}
	}
	return all
}

// sameQueue reports whether two names differ only in their case, or in the directories before them.
func sameQueue(a, b string) bool {
	return strings.EqualFold(path.Base(a), path.Base(b))
}

func (it *itemName) reused(log *history.Log, consequence string) history.Warning {
	const remedy = "if these are different items, put the producer and its incarnation into their names; if they are one, declare its put only once"
	first, second := it.puts[0], it.puts[1]
	return brokenAssumption("two puts have one item's name", remedy, "%s put %q into %s at %s, and %s put that name again at %s; %s",
		log.HostName(first.Client), it.id, it.queue, first.At, log.HostName(second.Client), second.At, consequence)
}
