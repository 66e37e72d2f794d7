package services

import (
	"fmt"
	"strconv"
	"time"

	"github.com/go-zookeeper/zk"
)

const (
	recordsPerBatch = 2
	recordTakes     = 200 * time.Millisecond
)

// segment is the data of /segments/N, whose children are its entries. Its writer appends only at version 0.
type segment struct {
	Fenced  bool
	Sealed  bool
	Entries int32 // once it is sealed
}

func segmentPath(number int) string      { return fmt.Sprint("/segments/", number) }
func entryPath(number, entry int) string { return fmt.Sprint("/segments/", number, "/", entry) }
func indexPath(number, entry int) string { return fmt.Sprint("/index/", number, "-", entry) }

// Journal is a log in segments. Two producers take turns to write one, and the third process indexes and trims them.
// /head has the number of the next segment. The seat /writer only avoids contention: safety rests on the fence.
func Journal(p Process, m Mistake) {
	in := newInstance(p, m)
	layout := []operation{create("/segments", ""), create("/index", ""), create("/head", "0"), create("/offset", "")}
	if p.Index() == 3 {
		in.serve(layout, indexer{in}.round)
		return
	}
	w := &producer{instance: in, period: time.Second + time.Duration(p.Index())*400*time.Millisecond}
	w.accept() // each life writes a segment, and so recovers the one that it may have left open
	in.serve(layout, w.round)
}

type producer struct {
	*instance
	period, next time.Duration
	accepted     int
	backlog      []string
}

func (w *producer) accept() {
	for range recordsPerBatch {
		w.accepted++
		w.backlog = append(w.backlog, fmt.Sprint(w.name, w.p.Life(), ".", w.accepted))
	}
	w.next = w.p.Elapsed() + w.period
	w.p.Eventually("the backlog is written", false)
}

func (w *producer) round() error {
	if w.next < loadEnds && len(w.backlog) == 0 && w.due(w.next) {
		w.accept()
	}
	seat, err := w.watch("/writer")
	idle := len(w.backlog) == 0
	switch {
	case err != nil:
		return err
	case idle && w.owns(seat):
		return w.commit(remove("/writer"))
	case idle:
		return nil
	case !seat.exists:
		return w.commit(createWith("/writer", w.name, zk.FlagEphemeral))
	case !w.owns(seat):
		return nil
	}
	number, err := w.open()
	if err != nil {
		return err
	}
	defer w.wake()
	return w.fill(number)
}

// open begins a segment, once the previous one is sealed.
func (w *producer) open() (int, error) {
	head, err := w.get("/head")
	if err != nil {
		return 0, err
	}
	number, err := strconv.Atoi(head.data)
	if err == nil && number > 0 {
		err = w.recover(segmentPath(number - 1))
	}
	if err != nil {
		return 0, err
	}
	version := head.Version
	if w.makes(createGuardsNumber) {
		version = anyVersion
	}
	return number, w.commit(create(segmentPath(number), ""), set("/head", strconv.Itoa(number+1), version))
}

// recover seals a segment that its writer has left open. A conflict means that an earlier attempt or a rival took that step.
func (w *producer) recover(path string) error {
	found, err := w.get(path)
	if !found.exists && w.makes(errorMeansTrimmed) {
		return nil
	}
	state := decode[segment](found.data)
	if err != nil || !found.exists || state.Sealed || state.Fenced && w.makes(trustsOtherRecovery) {
		return err
	}
	patient := w.retrying()
	if err := ignore(patient.commit(set(path, encode(segment{Fenced: true}), 0)), zk.ErrBadVersion); err != nil {
		return err
	}
	fenced, err := patient.get(path)
	if err != nil || !fenced.exists || decode[segment](fenced.data).Sealed {
		return err
	}
	sealed := segment{Sealed: true, Entries: fenced.NumChildren}
	if w.makes(countsBeforeFence) {
		sealed.Entries = found.NumChildren
	}
	return ignore(patient.commit(set(path, encode(sealed), fenced.Version)), zk.ErrBadVersion)
}

// fill appends the backlog, and seals the segment.
func (w *producer) fill(number int) error {
	entries := 0
	for ; len(w.backlog) > 0 && w.sleep(recordTakes); entries++ {
		if err := w.append(number, entries, w.backlog[0]); err != nil {
			return err
		}
		w.backlog = w.backlog[1:]
	}
	w.p.Eventually("the backlog is written", len(w.backlog) == 0)
	return w.retrying().commit(set(segmentPath(number), encode(segment{Sealed: true, Entries: int32(entries)}), 0))
}

// append returns nil exactly if the record is in the journal. Nobody else writes entries of this segment.
func (w *producer) append(number, entry int, text string) error {
	patient := w.retrying()
	refusal := ignore(patient.commit(check(segmentPath(number), 0), create(entryPath(number, entry), text)), zk.ErrNodeExists)
	if refusal == nil {
		return nil
	}
	if w.makes(asksOnce) {
		patient = w.store
	}
	// An entry is indexed before it is trimmed, so these reads cannot both miss it.
	for _, path := range []string{entryPath(number, entry), indexPath(number, entry)} {
		if written, err := patient.get(path); err != nil || written.exists {
			return err
		}
	}
	return refusal
}
