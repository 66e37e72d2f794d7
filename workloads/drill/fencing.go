package drill

import (
	"context"
	"strconv"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/workloads"
)

// Fencing is Leads with a recipes.BreadcrumbElection whose fencing is recorded. Some attempts to fence fail, and some
// leaders release without resigning.
func Fencing() *workloads.Program {
	return LeadsOf(func(p *workloads.Process) Elections {
		fence := func(_ context.Context, identity []byte) error {
			campaign, _ := strconv.ParseInt(string(identity), 10, 64)
			op := history.Op{Kind: history.Recipe, Name: "fence", Value: campaign}
			if p.Random("fence", uint64(p.Now())).Chance(1, 5) {
				instant(p, op, history.Fail)
				return errInjected
			}
			instant(p, op, history.OK)
			return nil
		}
		return func(c client.Client, dir client.Path) *Candidacy {
			e := recipes.NewBreadcrumbElection(c, dir, fence)
			return &Candidacy{Campaign: func(ctx context.Context) (*Led, error) { return campaign(ctx, p, e) }}
		}
	})
}

// campaign runs for leader under a number that no other campaign has.
func campaign(ctx context.Context, p *workloads.Process, e *recipes.BreadcrumbElection) (*Led, error) {
	number := int64(p.ID)<<32 | int64(p.Line())
	a, err := e.Campaign(ctx, strconv.AppendInt(nil, number, 10))
	if err != nil {
		return nil, err
	}
	h, _ := Granted(a.Grant, nil)
	if h.Number = number; p.Random("resign", uint64(number)).Chance(2, 3) {
		h.Release = func(ctx context.Context) error {
			ended := p.Began(history.Op{Kind: history.Recipe, Name: "resign", Value: number, Process: p.Line()})
			err := a.Resign(ctx)
			ended(status(err), nil)
			return err
		}
	}
	return &Led{Held: h}, nil
}
