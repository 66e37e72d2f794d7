package usermodel

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/gojson"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// RuleID is the rule of every user's model.
const RuleID = "model-linearizable"

// never is the return of a call whose outcome is unknown.
const never = math.MaxInt64

// Checker checks the operations that are named after the model's input type.
type Checker struct {
	checkers.Checker
	model  porcupine.Model
	input  string // the name of the type
	zero   any    // of the output type
	decode func(*history.Op) (input, output any, err error)
}

// New returns the checker for a model with inputs of type I and outputs of type O.
func New[I, O any](model porcupine.Model) (*Checker, error) {
	if model.Init == nil || model.Step == nil && model.StepContext == nil {
		return nil, errors.New("the model needs Init and Step")
	}
	if model.Partition == nil && model.PartitionEvent != nil {
		return nil, errors.New("the model has only PartitionEvent; it needs Partition")
	}
	if err := cmp.Or(gojson.Check[I](), gojson.Check[O]()); err != nil {
		return nil, err
	}
	c := &Checker{model: withDefaults(model), input: gojson.Name[I](), zero: *new(O), decode: decode[I, O]}
	rule := checkers.Rule{
		ID: RuleID, Checker: "model of " + c.input, Class: outcome.Bug, Severity: checkers.Safety, Threat: linear.Overlapped,
		Quote: "The recorded calls are linearizable under the test's model.",
	}
	c.Checker = checkers.New(rule.Checker, []checkers.Rule{rule}, c.examine)
	return c, nil
}

func decode[I, O any](op *history.Op) (input, output any, err error) {
	input, err = gojson.Decode[I](string(op.Args))
	if err == nil && op.Status == history.OK {
		output, err = gojson.Decode[O](string(op.Result))
	}
	return input, output, err
}

func withDefaults(m porcupine.Model) porcupine.Model {
	if m.Step == nil {
		m.Step = func(state, input, output any) (bool, any) {
			return m.StepContext(context.Background(), state, input, output)
		}
	}
	if m.Partition == nil {
		m.Partition = func(all []porcupine.Operation) [][]porcupine.Operation { return [][]porcupine.Operation{all} }
	}
	if m.Equal == nil {
		m.Equal = func(a, b any) bool { return a == b }
	}
	return m
}

// call is one recorded operation, in the model's types.
type call struct {
	*history.Op
	input, output any // output is nil unless the call succeeded
}

// partitions returns the model's calls, divided by its Partition. Calls that certainly had no effect are left out.
func (c *Checker) partitions(log *history.Log) (parts [][]*call, err error) {
	defer func() {
		if v := recover(); v != nil {
			parts, err = nil, fmt.Errorf("the model's Init or Partition panicked: %v", v)
		}
	}()
	c.model.Init() // Porcupine calls it on a goroutine of its own, where a panic would end the process
	var all []porcupine.Operation
	calls := map[int64]*history.Op{}
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Kind != history.Operation || op.Name != c.input || op.Status == history.Fail {
			continue
		}
		input, output, err := c.decode(op)
		if err != nil {
			return nil, fmt.Errorf("the types of Linearizable are not those of Record: %w", err)
		}
		o := porcupine.Operation{ClientId: op.Client, Input: input, Output: output, Call: int64(op.Call), Return: never}
		if op.Status == history.OK {
			o.Return = int64(op.Return)
		}
		all, calls[o.Call] = append(all, o), op
	}
	for _, ops := range c.model.Partition(all) {
		var part []*call
		for _, o := range ops {
			part = append(part, &call{calls[o.Call], o.Input, o.Output})
		}
		if len(part) > 0 {
			sorting.Func(part, byCall)
			parts = append(parts, part)
		}
	}
	sorting.Func(parts, func(a, b []*call) int { return byCall(a[0], b[0]) }) // Partition usually iterates over a map
	return parts, nil
}

func byCall(a, b *call) int { return cmp.Compare(a.Call, b.Call) }

// Check implements checkers.Checker. A finding gets the model's own words for the calls around its evidence.
func (c *Checker) Check(log *history.Log) outcome.Check {
	check := c.Checker.Check(log)
	if len(check.Findings) > 0 && c.model.DescribeOperation != nil {
		f := &check.Findings[0] // a model has one signature
		f.Calls = c.describeCalls(log, f.Evidence)
	}
	return check
}

// describeCalls describes the evidence, and as many calls before its end as a timeline has room for.
func (c *Checker) describeCalls(log *history.Log, evidence []uint64) map[uint64]string {
	const most = 40
	parts, _ := c.partitions(log) // it has succeeded for the finding
	calls := slices.SortedFunc(slices.Values(slices.Concat(parts...)), byCall)
	d, texts, end := describer{model: c.model}, map[uint64]string{}, uint64(0)
	for _, x := range calls {
		if slices.Contains(evidence, x.Call) {
			texts[x.Call], end = d.call(x), max(end, x.Return)
		}
	}
	for _, x := range slices.Backward(calls) {
		if x.Call < end && x.Status == history.OK && len(texts) < most {
			texts[x.Call] = d.call(x)
		}
	}
	return texts
}

func (c *Checker) examine(e *checkers.Evidence, r *checkers.Result) {
	parts, err := c.partitions(e.Log)
	if err == nil && len(parts) == 0 {
		err = c.otherInput(e.Log)
	}
	if err != nil {
		r.Undecided(err.Error())
	}
	for _, part := range parts {
		count(part, r)
		switch culprit, err := c.blame(part); {
		case err != nil:
			r.Undecided(err.Error())
		case culprit != nil:
			c.report(part, culprit, r)
		}
	}
}

// otherInput returns an error if the history has calls, and none is for this model.
func (c *Checker) otherInput(log *history.Log) error {
	var names []string
	for _, op := range log.Ops {
		if op.Kind == history.Operation && !slices.Contains(names, op.Name) {
			names = append(names, op.Name)
		}
	}
	if len(names) == 0 || slices.Contains(names, c.input) {
		return nil
	}
	return fmt.Errorf("the model takes inputs of type %s, and the programs have recorded only %s", c.input, strings.Join(names, ", "))
}

func count(part []*call, r *checkers.Result) {
	var busy uint64
	for _, x := range part {
		if x.Status == history.OK {
			r.Examined(1)
		}
		if x.Call < busy {
			r.Threat(linear.Overlapped, 1)
		}
		busy = max(busy, x.Return)
	}
}

// mostEvidence is how many calls a finding marks.
const mostEvidence = 5

func (c *Checker) report(part []*call, culprit *call, r *checkers.Result) {
	d := describer{model: c.model}
	by := func(x *call) string {
		return fmt.Sprintf("%s by %s at %s", d.call(x), r.HostName(x.Client), checkers.When(x.Op))
	}
	evidence, after := []uint64{culprit.Call}, ""
	changes := c.changesBefore(part, culprit)
	for _, x := range slices.Backward(changes) { // back to the state that the culprit seems to have seen
		evidence = append(evidence, x.Call)
		if x.fits || len(evidence) == mostEvidence {
			break
		}
	}
	if len(changes) > 0 {
		last := changes[len(changes)-1]
		after = fmt.Sprintf("; one order of those ends in the state %s, after %s", d.state(last.state), by(last.call))
	}
	message := by(culprit) + " cannot be linearized with the calls before it" + after
	r.Find(RuleID, "calls of "+c.input, outcome.Bug, evidence, "%s%s", message, d.problem)
}

// describer words calls and states. If the model panics at that, it uses the default words: the violation is still true.
type describer struct {
	model   porcupine.Model
	problem string // the first panic, as the end of a message
}

// call keeps a nil output from the model's DescribeOperation, which rarely expects one.
func (d *describer) call(x *call) (text string) {
	if x.Status != history.OK {
		return fmt.Sprintf("%s -> unknown", x.Args)
	}
	text = fmt.Sprintf("%s -> %s", x.Args, x.Result)
	if d.model.DescribeOperation == nil {
		return text
	}
	defer d.notePanic("DescribeOperation")
	return d.model.DescribeOperation(x.input, x.output)
}

func (d *describer) state(state any) (text string) {
	text = cmp.Or(fmt.Sprintf("%+v", state), `""`)
	if d.model.DescribeState == nil {
		return text
	}
	defer d.notePanic("DescribeState")
	return d.model.DescribeState(state)
}

func (d *describer) notePanic(function string) {
	if v := recover(); v != nil && d.problem == "" {
		d.problem = fmt.Sprintf("; also, the model's %s panicked: %v", function, v)
	}
}
