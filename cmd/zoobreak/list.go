package main

import (
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/invariants"
	"github.com/zoobreak/zoobreak/checkers/rulebook"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/explain"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/scenarios/course"
	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// item is one line of a list.
type item struct {
	Name    string `json:"name"`
	Summary string `json:"summary"`
	Exact   *bool  `json:"exact,omitempty"` // scenarios
	Naive   *bool  `json:"naive,omitempty"` // recipes

	Result warnings.Result `json:"result,omitempty"` // warnings
	Group  string          `json:"group,omitempty"`

	// FoldedInto names the general scenario that replaces this one. Only the JSON list has such scenarios, since scripts may expect them.
	FoldedInto string `json:"folded_into,omitempty"`
}

// lists are what can be listed, in the order of the help text.
var lists = []struct {
	name  string
	items func() []item
}{
	{"scenarios", listScenarios},
	{"workloads", listWorkloads},
	{"recipes", listRecipes},
	{"lessons", listLessons},
	{"bugs", listBugs},
	{"faults", listFaults},
	{"triggers", listTriggers},
	{"patterns", func() []item { return listExplained("pattern") }},
	{"checkers", listCheckers},
	{"rules", listRules},
	{"warnings", listWarnings},
	{"settings", func() []item { return listExplained("setting") }},
	{"hazards", func() []item { return listExplained("hazard") }},
	{"knobs", listKnobs},
	{"marks", listMarks},
}

func listCommand() *cobra.Command {
	var names []string
	for _, l := range lists {
		names = append(names, l.name)
	}
	return &cobra.Command{
		Use: "list [" + strings.Join(names, "|") + "]", Short: "List scenarios, recipes, bugs, faults, rules and more", Args: cobra.MaximumNArgs(1),
		Long: `List prints one of these lists, by default the first:

  scenarios  what hunt and run accept: servers, clients, a workload and possible faults
  workloads  what the clients of the basic scenarios do
  recipes    scenarios of locks, queues and the like, and naive versions with well-known bugs
  lessons    scenarios of the course
  bugs       server bugs that --bug switches on
  faults     kinds of fault
  triggers   events that a fault can wait for
  patterns   ways in which a hunt draws faults
  checkers   checkers, each with its rules
  rules      guarantees that a finding can violate
  warnings   kinds of warning, and how much each matters
  settings   what a test can ask for, in any language
  hazards    situations that a recipe must survive
  knobs      fields of a plan
  marks      coverage probes: counters at rare branches of the servers and the client`,
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) == 0 {
				args = []string{"scenarios"}
			}
			for _, l := range lists {
				if l.name == args[0] {
					return printItems(c, l.items())
				}
			}
			return usage("there is no list of %q; there are %s", args[0], strings.Join(names, ", "))
		},
	}
}

func printItems(c *cobra.Command, items []item) error {
	w := tabwriter.NewWriter(c.OutOrStdout(), 2, 0, 2, ' ', 0)
	for _, i := range items {
		if asJSON(c) {
			if err := printJSON(c, i); err != nil {
				return internal(err)
			}
			continue
		}
		if i.FoldedInto == "" {
			printable.Fprintf(w, "%s\t%s\n", i.Name, i.Summary)
		}
	}
	return internal(w.Flush())
}

func listScenarios() (items []item) {
	for _, s := range append(append(library.Main(), describeApache()...), planted...) {
		exact := s.Exact()
		items = append(items, item{Name: s.Name, Summary: s.Summary, Exact: &exact, FoldedInto: s.FoldedInto})
	}
	return items
}

func listWorkloads() []item {
	return []item{
		{Name: "writers", Summary: "built-in clients that create, set, delete, read and sync a few shared nodes, one operation at a time"},
		{Name: "zk-lock", Summary: "unmodified github.com/go-zookeeper/zk clients that update a fenced and an unfenced counter under its Lock"},
	}
}

func listRecipes() []item {
	published, planted := false, true
	items := []item{{Name: "go-zookeeper-lock", Summary: "the stock Lock of github.com/go-zookeeper/zk v1.0.4, as published", Naive: &published}}
	for _, s := range catalogue.Recipes() {
		items = append(items, item{Name: s.Name, Summary: s.Summary, Naive: &published})
	}
	for _, p := range catalogue.Pairs() {
		items = append(items, item{Name: p.Naive.Name, Summary: p.Mistake.Name + ", which violates " + p.Rule + ". Fix: " + p.Fix, Naive: &planted})
	}
	return items
}

func listLessons() (items []item) {
	for _, l := range course.Lessons() {
		items = append(items, item{Name: l.Naive.Name, Summary: l.Choice + ". Fix: " + l.Instead})
	}
	return items
}

func listBugs() (items []item) {
	for _, b := range bugs.All() {
		items = append(items, item{Name: string(b.Bug), Summary: b.String()})
	}
	for _, b := range explain.RegisterBugs() {
		items = append(items, item{Name: b.Name, Summary: "register: " + b.Summary})
	}
	return items
}

func listFaults() (items []item) {
	for _, k := range fault.Kinds() {
		items = append(items, item{Name: string(k.Kind), Summary: k.Summary})
	}
	return items
}

func listTriggers() (items []item) {
	for _, e := range fault.Events() {
		items = append(items, item{Name: e.Name, Summary: e.Summary})
	}
	return items
}

func listCheckers() (items []item) {
	rules := rulebook.Rules()
	for _, c := range rulebook.Checkers() {
		var sentences []string
		for _, r := range rules {
			if r.Checker == c.Name() {
				sentences = append(sentences, r.ID+": "+r.Quote)
			}
		}
		items = append(items, item{Name: c.Name(), Summary: strings.Join(sentences, " ")})
	}
	var watched []string
	for _, x := range invariants.All() {
		watched = append(watched, x.Name+": "+x.Meaning)
	}
	return append(items, item{Name: "invariants", Summary: strings.Join(watched, " ")})
}

// listRules lists everything that a finding may name: rules, and the invariants of all servers.
func listRules() (items []item) {
	for _, r := range slices.Concat(rulebook.Rules(), habits.Rules()) {
		items = append(items, item{Name: r.ID, Summary: r.Quote})
	}
	for _, x := range invariants.All() {
		items = append(items, item{Name: x.Name, Summary: x.Meaning})
	}
	return items
}

func listWarnings() (items []item) {
	for _, row := range warnings.Rows() {
		items = append(items, item{Name: string(row.Kind), Summary: row.Result.Phrase() + ": " + row.Meaning, Result: row.Result, Group: groupOf(history.Warning{Kind: row.Kind})})
	}
	return items
}

func listExplained(kind string) (items []item) {
	for _, e := range explain.Open(nil).Of(kind) {
		items = append(items, item{Name: e.Name, Summary: e.Summary})
	}
	return items
}

func listMarks() (items []item) {
	servers := scenarios.Wire().Service.Marks
	for _, m := range scenarios.Reconfig().Service.Marks {
		if !slices.Contains(servers, m) {
			servers = append(servers, m)
		}
	}
	for _, m := range slices.Concat(servers, scenarios.ZooKeeper().ClientMarks) {
		items = append(items, item{Name: m.Name, Summary: m.Sentence})
	}
	return items
}

func listKnobs() []item {
	return []item{
		{Name: "servers", Summary: "plan: number of servers, 1 to 9"},
		{Name: "observers", Summary: "plan: how many of the servers are observers; they have the highest ids"},
		{Name: "spares", Summary: "plan: how many servers are not members until a reconfig adds them"},
		{Name: "clients", Summary: "plan: number of clients, 0 to 64"},
		{Name: "idle", Summary: "plan: clients that do nothing"},
		{Name: "duration", Summary: "plan: how long faults may happen, at most an hour"},
		{Name: "session_timeout", Summary: "plan: the clients' session timeout"},
		{Name: "mixed_segments", Summary: "plan: percentage of network writes that arrive split in two, or merged with the next"},
		{Name: "knobs.window", Summary: "plan: unread bytes that each direction of a connection can buffer; default 256 KiB"},
		{Name: "knobs.retransmission", Summary: "plan: how long TCP retransmits without an acknowledgement; default 924.6 s"},
		{Name: "knobs.connect", Summary: "plan: timeout of an unanswered dial; default 127 s"},
		{Name: "knobs.tcp_backoff", Summary: "plan: data that a fault has lost arrives with the next retransmission, as on Linux; needs guests"},
		{Name: "knobs.no_zero_tails", Summary: "plan: a power loss leaves no zeros in place of a guest's unsynced appends"},
		{Name: "knobs.unordered_appends", Summary: "plan: a power loss may leave zeros in any unsynced append of a real process"},
		{Name: "knobs.sector", Summary: "plan: bytes that a disk writes atomically; default 512"},
		{Name: "knobs.append", Summary: "plan: maximum latency of an append to a file; default 0"},
		{Name: "knobs.snapshot_every", Summary: "plan: transactions between two snapshots of a server; default 60"},
		{Name: "knobs.commit_log", Summary: "plan: committed transactions that a leader keeps for learners that lag; default 500"},
		{Name: "knobs.first_counter", Summary: "plan: first zxid counter of an epoch; near 2^32, epochs are short; default 1"},
		{Name: "knobs.first_sequence", Summary: "plan: first number of a node's sequential children; after 2147483647 they are negative; default 0"},
		{Name: "knobs.first_version", Summary: "plan: initial data version of a node; -1 matches any version; default 0"},
		{Name: "knobs.container_check", Summary: "plan: how often the leader deletes empty containers and expired TTL nodes; the default depends on the scenario"},
		{Name: "knobs.max_frame", Summary: "plan: maximum bytes of a request, as jute.maxbuffer; a longer one closes its connection; default 1 MiB"},
		{Name: "knobs.max_session", Summary: "plan: the longest session timeout that server 1 grants; default 40 s for your programs, and else 10 s"},
		{Name: "knobs.min_session", Summary: "plan: the shortest session timeout that the servers grant to your programs; default 1 s"},
		{Name: "knobs.host_names", Summary: "plan: connect strings have the servers' names in place of addresses"},
		{Name: "knobs.stock_warnings", Summary: "plan: what a stock ZooKeeper would refuse gets a warning"},
		{Name: "knobs.max_session_step", Summary: "plan: added to that limit for each further server, so that a reconnect changes the timeout"},
		{Name: "knobs.send_ahead", Summary: "plan: unsent reply bytes at which a server stops reading a client's requests; default 256 KiB"},
		{Name: "knobs.send_chunk", Summary: "plan: bytes of history that a leader sends to a learner before it waits for buffer space; default 64 KiB"},
		{Name: "knobs.snapshot_bytes", Summary: "plan: bytes of transactions between two snapshots of a server; default unlimited"},
		{Name: "knobs.roll_bytes", Summary: "plan: size at which a log file is closed; default 16 KiB"},
		{Name: "knobs.outstanding", Summary: "plan: unanswered requests at which a server stops reading a client; default 1000"},
		{Name: "knobs.never_used", Summary: "plan: a container that never had a child is deleted after this time"},
		{Name: "knobs.turns", Summary: "plan: servers submit saves at the end of a turn, as real ones do; in replication and api-*"},
		{Name: "knobs.illegal_one_in", Summary: "plan: one in so many protocol steps is followed by an illegal message; in replication and api-*"},
		{Name: "modes.read_only", Summary: "plan: servers without a leader serve reads to clients that ask for it"},
		{Name: "modes.local_sessions", Summary: "plan: sessions are known to one server only"},
		{Name: "modes.standalone", Summary: "plan: the only server runs without an ensemble"},
		{Name: "modes.skip_acl", Summary: "plan: ACLs are stored but not enforced"},
		{Name: "modes.upgrade_sessions", Summary: "plan: a local session becomes global when it creates an ephemeral node"},
		{Name: "modes.quotas", Summary: "plan: writes over a hard quota are rejected"},
		{Name: "modes.reconfig", Summary: "plan: the superuser may change the members; in api-client and api-members"},
		{Name: "modes.identities", Summary: "plan: servers know SASL users, and clients after the first show certificates; in api-wire"},
		{Name: "modes.growing", Summary: "plan: a server that restarts has one more observer in its configuration file; in api-wire"},
		{Name: "modes.zookeeper", Summary: "plan: the ZooKeeper release that the servers behave like, from 3.8.0 to 3.10; new plans have 3.8.8"},
		{Name: "modes.import", Summary: "plan: a hash of the imported znodes that the run starts from"},
		{Name: "judge_failover", Summary: "plan: deadlines are judged while a minority of ZooKeeper's servers is down or silent"},
		{Name: "workload", Summary: "plan: which of the scenario's workloads runs, if it has several"},
		{Name: "party", Summary: "plan: the parameter of that workload, such as the permits of a semaphore"},
		{Name: "beyond", Summary: "plan: faults may damage more than the service promises to survive; only safety is checked then"},
		{Name: "noise", Summary: "plan: the timing seed, which decides latencies, disk contents after a crash, and guests' randomness"},
		{Name: "bugs", Summary: "plan: bugs that are switched on in the servers"},
	}
}
