package drill

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/workloads"
)

// Config is entries that are to be read as they were published, all together.
type Config struct {
	Publish func(ctx context.Context, entries map[string][]byte) error
	Read    func(ctx context.Context) (map[string][]byte, error) // waits until there are some
	// Next waits for a later configuration than after. If it is nil, "config.next" reads.
	Next func(ctx context.Context, after recipes.Snapshot) (recipes.Snapshot, error)
}

// Publish is a program that publishes configurations, and reads them. Each entry says which
// publication it is of.
func Publish(config func(c client.Client, dir client.Path) Config) *workloads.Program {
	open := func(_ context.Context, c client.Client, dir client.Path) (Opened[Config], error) {
		return Opened[Config]{Use: config(c, dir)}, nil
	}
	return &workloads.Program{Verbs: []string{"config.publish", "config.read", "config.settle", "config.next"}, Validate: naturalValue, Run: func(p *workloads.Process) {
		o := opening(p, open)
		o.each(func(op workloads.Op) {
			switch op.Do {
			case "config.publish":
				publish(o, op)
			case "config.read":
				readConfig(o, op)
			case "config.next":
				nextConfig(o, op)
			case "config.settle":
				for publish(o, op) != nil && !p.Stopped() { // who has not been able to leave a whole one tries again
					p.Sleep(context.Background(), time.Second)
				}
				readConfig(o, op)
			}
		})
	}}
}

// DrawPublish draws count operations on one configuration, and a last publication when all is
// over, that must be read.
func DrawPublish(key rng.Key, client, count int, over time.Duration) []workloads.Op {
	ops := drawShared(key, client, count, over, "/config", "config.publish", "config.read")
	ops[count].Do = "config.settle" // others may have left none
	for i := range ops {
		if ops[i].Do != "config.read" {
			ops[i].Value = strconv.Itoa(nameOf(client, i))
			continue
		}
		ops[i].At += millis(key.Int(uint64(i)).Of("amid"), 0, 200) // publications have begun then
		if ops[i].Within == 0 {
			ops[i].Within = millis(key.Int(uint64(i)).Of("patience"), 500, 3000) // there may be none for long
		}
	}
	return ops
}

// readConfig reads. In the evidence, Names is what was read of each entry.
func readConfig(o *opened[Config], op workloads.Op) error {
	return o.using(history.Op{Name: "read", Path: op.Path}, op.Within, func(ctx context.Context, c Config, done *history.Op) error {
		entries, err := c.Read(ctx)
		if err == nil && o.wrote != 0 && o.wrote == o.c.Session().ID() {
			o.Expect("a session that has published reads some entries", len(inOrder(entries)) > 0, "none")
		}
		sawList(done, inOrder(entries))
		return err
	})
}

// nextConfig reads the configuration, and waits for the one after it.
func nextConfig(o *opened[Config], op workloads.Op) {
	var last recipes.Snapshot
	for _, name := range []string{"read", "next config"} {
		if o.using(history.Op{Name: name, Path: op.Path}, op.Within, func(ctx context.Context, c Config, done *history.Op) error {
			if c.Next == nil {
				entries, err := c.Read(ctx)
				sawList(done, inOrder(entries))
				return err
			}
			next, err := c.Next(ctx, last)
			values := inOrder(next.Entries)
			o.Expect("the next configuration is a later one, of one publication", err != nil || next.At > last.At && len(slices.Compact(slices.Clone(values))) <= 1, strings.Join(values, " "))
			last = next
			sawList(done, values)
			return err
		}) != nil {
			return
		}
	}
}

// publish replaces all entries. In the evidence, Value is the publication, and Version how many
// entries it has.
func publish(o *opened[Config], op workloads.Op) error {
	entries := map[string][]byte{}
	for _, name := range []string{"host", "port", "user", "zone"}[:2+number(op)%3] {
		entries[name] = []byte(op.Value)
	}
	on := history.Op{Name: "publish", Path: op.Path, Value: number(op), Version: int64(len(entries))}
	return o.using(on, op.Within, func(ctx context.Context, c Config, _ *history.Op) error {
		session := o.c.Session().ID()
		err := c.Publish(ctx, entries)
		if err == nil && o.Detailed {
			o.wrote = session
		}
		return err
	})
}

// sawList records the list that an operation read.
func sawList(op *history.Op, list []string) {
	op.Text, op.Detail = strings.Join(list, " "), &history.Detail{Names: list}
}

// inOrder returns the non-empty values of entries, in the order of their names.
func inOrder(entries map[string][]byte) (values []string) {
	for _, name := range sorting.Keys(entries) {
		if value := entries[name]; len(value) > 0 {
			values = append(values, string(value))
		}
	}
	return values
}
