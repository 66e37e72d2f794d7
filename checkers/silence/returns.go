package silence

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
)

const (
	returnsShape    = "the program returns after an error"
	returnsHeadline = "Program returns after an error"
	returnsInnocent = "the end of its work"
)

// duty is a view or a registration that one incarnation had not retracted when it returned, or when all were told to stop.
type duty struct {
	declared *history.Fact
	returned *history.Fact // nil if it stayed
}

func (d duty) isLike(o duty) bool {
	return d.declared.Kind == o.declared.Kind && d.declared.Path == o.declared.Path
}

// isOfPeer ignores numbers, because each process registers under its own name.
func (d duty) isOfPeer(o duty) bool {
	isAlike := declared.WithoutNumbers(string(d.declared.Path)) == declared.WithoutNumbers(string(o.declared.Path))
	return d.declared.Client != o.declared.Client && d.declared.Kind == o.declared.Kind && isAlike
}

// returnsAfterErrors returns the programs that have left a duty at an error. One whose peer has returned without any has
// probably finished its work too.
func returnsAfterErrors(x *held.Index) (all []Suspect) {
	duties := dutiesOf(x)
	for _, d := range duties {
		if d.returned == nil || isExplained(x, d.returned) {
			continue
		}
		alsoReturns := func(o duty) bool { return o.isOfPeer(d) && o.returned != nil }
		stays := func(o duty) bool { return o.isOfPeer(d) && o.returned == nil }
		hasFinished := func(o duty) bool { return o.isLike(d) && o.returned != nil && lastError(x, o.returned, true) == nil }
		err := lastError(x, d.returned, slices.ContainsFunc(duties, stays) || !slices.ContainsFunc(duties, alsoReturns))
		if err == nil || slices.ContainsFunc(duties, hasFinished) {
			continue
		}
		rule, what := programs.ViewConverges, "its view of"
		if d.declared.Kind == history.DeclaredRegistered {
			rule, what = programs.RegisteredOnce, "its registration at"
		}
		s := newSuspect(rule, returnsShape, d.declared.Client, d.declared.Seq, err.position, d.returned.Seq)
		s.Headline, s.Innocent = returnsHeadline, returnsInnocent
		s.Sent, s.Delayed = sentBefore(x, d.returned), delayedBefore(x, d.returned)
		s.Message = fmt.Sprintf("%s returned at %s, before it was told to stop, and so gave up %s %s; at %s %s",
			x.HostName(s.Process), d.returned.At, what, d.declared.Path, err.at, err.text)
		s.Detail = "If the program is meant to end there, let it retract the declaration first.\n"
		all = append(all, s)
	}
	return all
}

// IsReturn reports whether a signature is that of a program which has left a duty at an error.
func IsReturn(signature string) bool {
	return signature == signatureOf(programs.ViewConverges, returnsShape) || signature == signatureOf(programs.RegisteredOnce, returnsShape)
}

// Finish is the return of a program with a duty, before it was told to stop.
type Finish struct {
	Process int           `json:"process"`
	At      clock.Instant `json:"at"`
	Sent    int           `json:"sent"` // its requests about nodes
}

// Finishes returns those of a run.
func Finishes(log *history.Log) (all []Finish) {
	x := held.Of(log)
	for _, d := range dutiesOf(x) {
		if d.returned != nil && !isExplained(x, d.returned) {
			all = append(all, Finish{d.returned.Client, d.returned.At, sentBefore(x, d.returned)})
		}
	}
	return all
}

func sentBefore(x *held.Index, exit *history.Fact) (n int) {
	for _, op := range x.Requests(exit.Client, 0, exit.Seq) {
		if held.IsAboutNode(op) || held.IsMulti(op) {
			n++
		}
	}
	return n
}

// Explains reports whether a return in a run with faults may be this one, of the run without them. A program that has finished
// has either done about as much work, or has run for as long. If it was delayed just before, its time may have run out meanwhile.
func (f Finish) Explains(other Finish, delayed time.Duration) bool {
	hasWorkedAsMuch := other.Sent >= f.Sent-f.Sent/10
	later := other.At.Sub(f.At)
	hasRunAsLong := -held.Reaction <= later && later <= held.Reaction+delayed
	return other.Process == f.Process && (hasWorkedAsMuch || hasRunAsLong)
}

// dutiesOf looks only at the time before all clients, or the rivals at a quiet end, were told to stop.
func dutiesOf(x *held.Index) (all []duty) {
	for i := 0; i < len(x.Facts) && x.Facts[i].At < x.StoppedAt() && x.Facts[i].Kind != factkind.RivalsStopped; i++ {
		f := &x.Facts[i]
		isOwn := func(d duty) bool { return d.returned == nil && d.declared.Client == f.Client }
		switch f.Kind {
		case history.DeclaredData, history.DeclaredChildren, history.DeclaredRegistered:
			all = slices.DeleteFunc(all, func(d duty) bool { return isOwn(d) && d.isLike(duty{declared: f}) })
			all = append(all, duty{declared: f})
		case history.Retracted:
			all = slices.DeleteFunc(all, func(d duty) bool { return isOwn(d) && d.declared.Path == f.Path })
		case history.ClientStopped, history.Stopped:
			all = slices.DeleteFunc(all, isOwn)
		case history.Returned:
			for k := range all {
				if isOwn(all[k]) {
					all[k].returned = f
				}
			}
		}
	}
	return all
}

// isExplained reports whether the end of a program was asked for, is in the ledger anyway, or was not its last.
func isExplained(x *held.Index, exit *history.Fact) bool {
	asked := func(s recorded.EarlyStop) bool { return s.Client == exit.Client && s.At <= exit.At }
	if x.End != nil && slices.ContainsFunc(x.End.EarlyStops, asked) {
		return true
	}
	return slices.ContainsFunc(x.Facts, func(f history.Fact) bool {
		failed := f.Kind == history.ProcessFailed && exit.At.Sub(f.At).Abs() <= held.Recently
		return f.Client == exit.Client && (failed || f.Kind == history.ClientStarted && f.Seq > exit.Seq)
	})
}

// failure is an error that a program has got.
type failure struct {
	position uint64
	at       clock.Instant
	text     string
}

// lastError returns the error that shortly preceded a return, or nil if there was none or the program worked on after it.
// A library tries to connect throughout an outage, whatever its program does, so those errors count only if broad is set.
// So does a broken connection without a request on it.
func lastError(x *held.Index, exit *history.Fact, broad bool) (last *failure) {
	limit := held.Reaction
	if broad {
		limit = held.Recently
	}
	for _, f := range failuresOf(x, exit, limit, broad) {
		if last == nil || f.at > last.at {
			last = &f
		}
	}
	works := func(op *history.Op) bool {
		return op.CallAt > last.at && op.Status == history.OK && held.IsAboutNode(op) && !held.IsDelete(op)
	}
	if last == nil || slices.ContainsFunc(x.Requests(exit.Client, 0, exit.Seq), works) {
		return nil
	}
	return last
}

// failuresOf returns those of a program in the last part of its life.
func failuresOf(x *held.Index, exit *history.Fact, within time.Duration, broad bool) (all []failure) {
	add := func(position uint64, at clock.Instant, text string) {
		if at <= exit.At && exit.At.Sub(at) <= within {
			all = append(all, failure{position, at, text})
		}
	}
	for _, op := range x.Requests(exit.Client, 0, exit.Seq) {
		// The return itself cuts off the open requests, but not one that had waited in vain.
		isLost := op.Status == history.Unknown && (op.Return < exit.Seq || exit.At.Sub(op.CallAt) > held.ReplyTime)
		switch {
		case held.IsHandshake(op) && op.Status == history.Fail:
			add(op.Call, op.ReturnAt, "it had learned that its session had expired")
		case isLost && (held.IsAboutNode(op) || held.IsMulti(op) || broad && held.IsHandshake(op)):
			add(op.Call, op.ReturnAt, "the connection had broken during its "+op.Name)
		}
	}
	for _, f := range x.Faults() {
		switch {
		case !broad || !f.Hits(exit.Client) || f.On.At > exit.At:
		case f.Is("reset", "expire"):
			add(f.On.Seq, f.On.At, "it had lost its connection")
		case f.Is("cut", "isolate"):
			add(f.On.Seq, min(f.End(), exit.At), "it had been cut off")
		case f.Is("pause") && dialsAfter(x, exit, f):
			add(f.On.Seq, min(f.End(), exit.At), "it had lost its connection in a pause")
		case f.Is("slowcpu"): // its own timeout fails a call before that reaches the network
			add(f.On.Seq, min(f.End(), exit.At), "it had been slow, which can outlast a timeout of its own")
		case f.Is("hold", "slowlink"):
			if closing := closeDuring(x, exit, f); closing != nil {
				add(closing.Call, closing.CallAt, "it had closed its session while it waited for a delayed reply")
			}
		}
	}
	for i := 0; x.Facts[i].Seq < exit.Seq; i++ {
		switch f := &x.Facts[i]; {
		case f.Client != exit.Client || f.Guest == nil:
		case f.Kind == factkind.AttemptFailed:
			add(f.Seq, f.At, "a call had failed: "+oneLine(f.Guest.Error))
		case f.Kind == history.Dialed && f.Guest.Error != "" && broad:
			add(f.Seq, f.At, "a dial had failed: "+oneLine(f.Guest.Error))
		}
	}
	return all
}

// dialsAfter reports whether a program's library has dialed between the start of a pause and shortly after the program's end.
// A request that fails because the pause has outlasted the connection never reaches the network, so only the dial shows the error.
func dialsAfter(x *held.Index, exit *history.Fact, pause held.Fault) bool {
	return slices.ContainsFunc(x.Facts, func(f history.Fact) bool {
		return f.Kind == history.Dialed && f.Client == exit.Client && f.Seq > pause.On.Seq && f.At.Sub(exit.At) <= held.Reaction
	})
}

// delayedBefore returns the length of the longest pause or slowness that lasted until shortly before a return.
func delayedBefore(x *held.Index, exit *history.Fact) (longest time.Duration) {
	for _, f := range x.Faults() {
		if end := min(f.End(), exit.At); f.Is("pause", "slowcpu") && f.Hits(exit.Client) && exit.At.Sub(end) <= held.Recently {
			longest = max(longest, end.Sub(f.On.At))
		}
	}
	return longest
}

// closeDuring returns the request by which a program has closed its session without the reply that a fault delayed, or nil.
// That is how a program's own timeout shows.
func closeDuring(x *held.Index, exit *history.Fact, delay held.Fault) *history.Op {
	requests := x.Requests(exit.Client, 0, exit.Seq)
	closing := held.Last(requests, held.IsClose)
	if closing == nil || closing.CallAt < delay.On.At || closing.CallAt > delay.End() {
		return nil
	}
	isAwaited := func(op *history.Op) bool {
		return held.IsAboutNode(op) && op.Call < closing.Call && closing.Call < op.Return
	}
	if !slices.ContainsFunc(requests, isAwaited) {
		return nil
	}
	return closing
}
