package fault

import (
	"time"

	"github.com/zoobreak/zoobreak/history"
)

// Record returns the clause as a history records it.
func (c Clause) Record() *history.Fault {
	link := c.Who.Link
	return &history.Fault{
		Kind: string(c.Kind), Who: history.Target{Kind: c.Who.Kind, Index: c.Who.Index},
		From: history.Target(link.A), To: history.Target(link.B), OneWay: link.OneWay,
		At: c.At, For: c.For, On: c.On, Nth: c.Nth, Of: history.Target{Kind: c.Of.Kind, Index: c.Of.Index}, Request: c.Request,
		Extra: c.Extra, Shift: time.Duration(c.Shift), Percent: c.Percent, Bandwidth: c.Bandwidth, Stage: c.Stage, Side: c.Side, Surge: c.Surge,
	}
}

// Recorded is the inverse of Clause.Record.
func Recorded(f *history.Fault) Clause {
	return Clause{
		Kind: Kind(f.Kind), Who: Who{f.Who.Kind, f.Who.Index, Link{End(f.From), End(f.To), f.OneWay}},
		At: f.At, For: f.For, On: f.On, Nth: f.Nth, Of: Who{Kind: f.Of.Kind, Index: f.Of.Index}, Request: f.Request,
		Extra: f.Extra, Shift: Signed(f.Shift), Percent: f.Percent, Bandwidth: f.Bandwidth, Stage: f.Stage, Side: f.Side, Surge: f.Surge,
	}
}
