package slowtest

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"
)

// controlSeeds is how many seeds a control runs in make long.
const controlSeeds = 300

// Controls chooses the seeds for the hunts of correct programs in a test that is not parallel, unless a flag or a variable
// has. They are the first few, so that a commit has one verdict in CI. In make long they are new ones, which it prints.
func Controls(t testing.TB, few int) {
	t.Helper()
	for _, name := range []string{"zoobreak.seed", "zoobreak.seeds", "zoobreak.for"} {
		if flag.Lookup(name).Value.String() != "" {
			return
		}
	}
	seeds := fmt.Sprint("1..", few)
	if Long() {
		first := 1_000_000 + rand.Uint64N(1_000_000_000_000)
		seeds = fmt.Sprint(first, "..", first+controlSeeds-1)
		t.Logf("new seeds; -zoobreak.seeds=%s runs them again", seeds)
	}
	set := func(value string) {
		if err := flag.Set("zoobreak.seeds", value); err != nil {
			t.Fatal(err)
		}
	}
	t.Cleanup(func() { set("") })
	set(seeds)
}
