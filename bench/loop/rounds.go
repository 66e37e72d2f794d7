package main

import (
	"fmt"
	"log"
)

// measure returns the means of a case with both checkouts. The speed of a shared machine drifts by a tenth within a minute, so a
// short case is repeated until the older checkout has had the row's time. The checkouts take turns in going first.
func (c *comparison) measure(m benchCase, r row) (before, after sample, err error) {
	if r.seconds == 0 || *keepFlag != "" {
		return c.measurePair(m, false)
	}
	rounds := 0
	for ; before.CPU < r.seconds; rounds++ {
		older, newer, err := c.measurePair(m, rounds%2 == 1)
		if err != nil {
			return before, after, err
		}
		log.Printf("%s, round %d: %.1f, then %.1f", m.name, rounds+1, older.CPU, newer.CPU)
		before, after = before.plus(older), after.plus(newer)
	}
	before.CPU /= float64(rounds)
	after.CPU /= float64(rounds)
	return before, after, nil
}

func (c *comparison) measurePair(m benchCase, newerFirst bool) (before, after sample, err error) {
	if newerFirst {
		if after, err = c.measureAfter(m); err != nil {
			return before, after, err
		}
	}
	if before, err = c.measureBefore(m); err != nil {
		return before, after, fmt.Errorf("%s, before: %w", m.name, err)
	}
	if !newerFirst {
		after, err = c.measureAfter(m)
	}
	return before, after, err
}

func (c *comparison) measureAfter(m benchCase) (sample, error) {
	s, err := m.measure(c.after)
	if err != nil {
		return s, fmt.Errorf("%s, after: %w", m.name, err)
	}
	return s, nil
}
