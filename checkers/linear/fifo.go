package linear

import (
	"cmp"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Queue judges queues in which what was put first is taken first. A search would not end with more than a few clients,
// since nothing in the evidence says in which order two puts took effect. But each element is put once; and then there is
// an order unless one of four things has happened (Henzinger, Sezgin, Vafeiadis, "Aspect-oriented linearizability
// proofs", CONCUR 2013), and each of them is found by sorting.
func Queue() checkers.Checker {
	return checkers.New(queueRule.Checker, []checkers.Rule{queueRule}, func(e *checkers.Evidence, r *checkers.Result) {
		for _, q := range contentsOf(e) {
			(&monitor{r, q}).judge()
		}
	})
}

type monitor struct {
	*checkers.Result
	*contents
}

func (m *monitor) judge() {
	var there []*stay
	for _, x := range m.elements {
		m.Examined(1 + len(x.takes))
		if s := m.stays(x); s != nil {
			there = append(there, s)
		}
	}
	slices.SortFunc(there, func(a, b *stay) int { return cmp.Compare(a.put, b.put) })
	m.overtaken(there)
	m.empties(there)
}

// stay is an element that was put: positions at which that began and had happened, and at which it was asked for what
// became its take, and it had been taken; checkers.Endless for never.
type stay struct {
	*element
	put, there, asked, taken uint64
}

// stays finds what is taken twice, or before it is put.
func (m *monitor) stays(x *element) *stay {
	if len(x.takes) > 1 {
		first, second := x.takes[0], x.takes[1]
		m.Find(queueRule.ID, "taken twice", outcome.Bug, []uint64{first.Call, second.Call}, "%s took element %d of %s at %s, and %s took it again at %s",
			checkers.ClientName(first.Client), first.Value, m.name, first.ReturnAt, checkers.ClientName(second.Client), second.ReturnAt)
	}
	if len(x.takes) > 0 && (x.put == nil || x.put.Call > x.takes[0].Return) {
		m.Find(queueRule.ID, "taken before it is put", outcome.Bug, []uint64{x.takes[0].Call}, "%s took element %d of %s at %s, but that element was never put",
			checkers.ClientName(x.takes[0].Client), x.takes[0].Value, m.name, x.takes[0].ReturnAt)
		return nil
	}
	s := &stay{x, x.put.Call, checkers.End(x.put), checkers.Endless, checkers.Endless}
	if x.put.Status != history.OK {
		s.there = checkers.Endless // it may never be
	}
	if len(x.takes) > 0 {
		s.asked, s.taken = max(x.put.Call, x.takes[0].Call), x.takes[0].Return
		s.there = min(s.there, s.taken)
	}
	return s
}

// overtaken finds an element that is taken later than one that was put when it was there, or never. Of all that were put
// then, the one that was taken first tells. What was never taken may be what a take of unknown outcome has got, if that
// was asked for in time.
func (m *monitor) overtaken(there []*stay) {
	first := make([]*stay, len(there)+1) // of those from an index on, what was taken first
	first[len(there)] = &stay{taken: checkers.Endless}
	for i := len(there) - 1; i >= 0; i-- {
		first[i] = first[i+1]
		if there[i].taken < first[i].taken {
			first[i] = there[i]
		}
	}
	var left [][2]*stay // what was never taken, and by what it was overtaken
	for _, s := range there {
		i := sort.Search(len(there), func(i int) bool { return there[i].put > s.there })
		switch by := first[i]; {
		case by.taken >= s.asked:
		case s.asked == checkers.Endless:
			left = append(left, [2]*stay{s, by})
		default:
			m.outOfOrder(s, by)
		}
	}
	slices.SortFunc(left, func(a, b [2]*stay) int { return cmp.Compare(a[1].taken, b[1].taken) })
	for i, pair := range left {
		if i >= len(m.doubtful) || m.doubtful[i].Call > pair[1].taken {
			m.outOfOrder(pair[0], pair[1])
			return
		}
	}
}

func (m *monitor) outOfOrder(s, by *stay) {
	m.Find(queueRule.ID, "taken out of order", outcome.Bug, []uint64{s.element.put.Call, by.element.put.Call, by.takes[0].Call},
		"element %d of %s was queued by %s, before element %d was put, but the later one was taken at %s, before the take of the earlier one began",
		s.element.put.Value, m.name, checkers.When(s.element.put), by.element.put.Value, by.takes[0].ReturnAt)
}

// empties finds who has found nothing, when at every moment something was there. Of what was never taken it leaves out as
// much as takes of unknown outcome may have got: so it may miss something where there are some.
func (m *monitor) empties(there []*stay) {
	certain := slices.DeleteFunc(there, func(s *stay) bool { return s.there >= s.asked })
	slices.SortFunc(certain, func(a, b *stay) int { return cmp.Compare(a.there, b.there) })
	slices.SortFunc(m.empty, func(a, b *history.Op) int { return cmp.Compare(a.Call, b.Call) })
	full, spared := uint64(0), 0 // since the last gap
	for _, op := range m.empty {
		m.Examined(1)
		for len(certain) > 0 && certain[0].there <= max(full, op.Call) {
			if certain[0].asked == checkers.Endless && spared < len(m.doubtful) {
				spared++
			} else {
				full = max(full, certain[0].asked)
			}
			certain = certain[1:]
		}
		if full >= op.Return {
			m.Find(queueRule.ID, "empty with something in it", outcome.Bug, []uint64{op.Call},
				"%s found %s empty at %s, but it held an element during the whole call", checkers.ClientName(op.Client), m.name, op.ReturnAt)
		}
	}
}
