package explain

import (
	"github.com/zoobreak/zoobreak/checkers/collections"
	"github.com/zoobreak/zoobreak/checkers/habits"
	models "github.com/zoobreak/zoobreak/checkers/jepsenmodels"
	"github.com/zoobreak/zoobreak/checkers/optional"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/reports/correct"
)

// addOfModels adds the rules of the models for Jepsen's histories, of the workloads log and transactions, of users' properties, and the optional ones.
func (b *Book) addOfModels() {
	for _, r := range models.Rules() {
		e := &Entry{Kind: rule, Name: r.ID, Summary: r.Quote}
		e.Text = []string{"It is a rule of the model " + r.Model + ", which can also check a history that Jepsen has recorded."}
		e.detail(right, correct.Answer(r.ID))
		e.Commands = []Command{{"zoobreak check FILE --model " + r.Model, "checks a Jepsen history against it"}}
		b.add(e)
	}
	for _, r := range collections.LogRules() {
		e := &Entry{Kind: rule, Name: r.ID, Summary: r.Quote, Text: []string{"The log workload checks it."}}
		e.detail(right, correct.Answer(r.ID))
		e.Commands = []Command{{"zoobreak replay DIR", "replays a finding that names it"}}
		b.add(e)
	}
	for _, r := range properties.Rules() {
		e := &Entry{Kind: rule, Name: r.ID, Summary: r.Quote, Text: []string{"The test itself states the property, whose name is in the signature."}}
		e.detail(right, correct.Answer(r.ID))
		e.Commands = []Command{{"zoobreak replay DIR", "replays a finding that names it"}}
		b.add(e)
	}
	for _, r := range habits.Rules() {
		e := &Entry{Kind: rule, Name: r.ID, Summary: r.Quote, Text: []string{"Each test of clients checks it. The signature has the name of the habit."}}
		e.detail(right, correct.Answer(r.ID))
		e.Commands = []Command{{"zoobreak replay DIR", "replays a finding that names it"}}
		b.add(e)
	}
	for _, r := range transactions.Rules() {
		e := &Entry{Kind: rule, Name: r.ID, Summary: r.Quote}
		e.Text = []string{"The transactions workload checks it, at " + string(r.ForbiddenFrom) + " and every stronger level."}
		if r.RealTime {
			e.aliases = []string{r.ID + "-realtime"}
			e.Text[0] += " Of its levels, only strict-serializable forbids " + e.aliases[0] + ", whose cycle needs the real-time order."
		}
		e.detail(right, correct.Answer(r.ID))
		e.Commands = []Command{{"zoobreak replay DIR", "replays a finding that names it"}}
		b.add(e)
	}
	for _, r := range append(collections.OptionalRules(), optional.TokensRule) {
		e := &Entry{Kind: rule, Name: r.ID, Summary: r.Quote}
		e.Text = []string{"If the system does not promise it, accept it by its name."}
		if r.ID == collections.SetReadsLast().Name() {
			e.Text = []string{`It is optional: breaking it gives a note, and a finding only with "checks: all" or zootest.AllChecks.`}
		}
		e.detail(right, correct.Answer(r.ID))
		e.Commands = []Command{{"zoobreak replay DIR", "replays a finding that names it"}}
		b.add(e)
	}
}
