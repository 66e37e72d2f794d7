package models

import (
	"encoding/binary"
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/internal/linearize"
	"github.com/zoobreak/zoobreak/history/jepsen"
)

var linMultiRegister = rule{"LIN-multi-register", "Transactions have one order that respects real time, in which each read returns what was written last."}

// numbering gives each distinct value a code of codeSize bytes, so that a list of values is a comparable string.
type numbering map[string]string

const (
	codeSize    = 4
	unknownCode = "\x00\x00\x00\x00"
)

func (n numbering) code(v jepsen.Value) string {
	text := v.Canonical()
	if n[text] == "" {
		n[text] = string(binary.LittleEndian.AppendUint32(nil, uint32(len(n)+1)))
	}
	return n[text]
}

// registers lays out the state of a multi-register: the code of each register's value.
type registers struct {
	values numbering
	offset map[string]int
	names  []jepsen.Value

	takesNil   bool // a completed read of nil counts like that of any other value
	skippedNil bool // one did not count
}

type microStep struct {
	offset int
	write  bool
	code   string
}

// checkMultiRegister follows Knossos: a read of nil matches any value. Knossos has no default for the initial values,
// so here they are unknown.
func checkMultiRegister(c *checker, ops []*jepsen.Op) error {
	ops = filter(ops, func(op *jepsen.Op) bool { return succeeded(op) || notFailed(op) && op.F != "read" })
	r := registers{}
	result, err := r.search(ops, c.initial)
	if err != nil {
		return err
	}
	if c.initial == nil && !c.unknownStart {
		c.note("each register may start with any value (--initial)")
	}
	if c.guessed && r.skippedNil && result.Verdict == linearize.Linearizable {
		literal, _ := (&registers{takesNil: true}).search(ops, c.initial) // the same operations had no error
		c.compareWithLiteralNil(literal, ops, "--model multi-register allows that")
	}
	c.searched(linMultiRegister, "", result, ops)
	return nil
}

func (r *registers) search(ops []*jepsen.Op, initial *jepsen.Value) (linearize.Result, error) {
	r.values, r.offset = numbering{}, map[string]int{}
	p := linearize.Problem[string]{Size: func(state string) int { return len(state) }}
	for _, op := range ops {
		steps, err := r.steps(op)
		if err != nil {
			return linearize.Result{}, err
		}
		step := linearize.Op[string]{Call: op.From, Return: returned(op), Effect: linearize.ReadOnly, Class: op.Arg.Canonical()}
		for _, s := range steps {
			if s.write {
				step.Effect = linearize.General
			}
		}
		step.Step = func(state string) (string, bool) { return transact(state, steps) }
		p.Ops = append(p.Ops, step)
	}
	p.Unknown = strings.Repeat(unknownCode, len(r.names))
	p.Initial = p.Unknown
	if initial != nil {
		p.Initial = r.initial(*initial)
	}
	return linearize.Check(p), nil
}

func (r *registers) steps(op *jepsen.Op) (steps []microStep, err error) {
	value, line := op.Arg, op.Line
	hasResult := succeeded(op) && !op.Result.IsNil()
	if hasResult {
		value, line = op.Result, op.ReturnLine
	}
	transaction, ok := jepsen.Transaction(value)
	if !ok {
		return nil, expected(line, op, "[[:read KEY VALUE] [:write KEY VALUE] ...]", value)
	}
	for _, s := range transaction {
		write := s.F == "write" || s.F == "w"
		if s.F == "append" {
			return nil, fmt.Errorf("line %d: a multi-register has no :append; %s", line, useElle)
		}
		if !write && s.Value.IsNil() && !(r.takesNil && hasResult) {
			r.skippedNil = r.skippedNil || hasResult
			continue
		}
		name := s.Key.Canonical()
		if _, known := r.offset[name]; !known {
			r.offset[name], r.names = codeSize*len(r.names), append(r.names, s.Key)
		}
		steps = append(steps, microStep{r.offset[name], write, r.values.code(s.Value)})
	}
	return steps, nil
}

// initial takes a map, in which a missing register is nil, or one value for all. :x also names the "x" of JSON.
func (r *registers) initial(v jepsen.Value) string {
	entries, isMap := v.Entries()
	if !isMap {
		return strings.Repeat(r.values.code(v), len(r.names))
	}
	byForm, byName := map[string]int{}, map[string]int{} // the index of a key's value, which is never 0
	for i := 0; i < len(entries); i += 2 {
		byForm[entries[i].Canonical()], byName[entries[i].Name()] = i+1, i+1
	}
	delete(byName, "")
	var state strings.Builder
	for _, name := range r.names {
		value := jepsen.Nil
		if i := max(byForm[name.Canonical()], byName[name.Name()]); i > 0 {
			value = entries[i]
		}
		state.WriteString(r.values.code(value))
	}
	return state.String()
}

// transact copies the state for the transaction as a whole, and not at all if each step finds its value.
func transact(state string, steps []microStep) (string, bool) {
	for len(steps) > 0 && state[steps[0].offset:][:codeSize] == steps[0].code {
		steps = steps[1:]
	}
	if len(steps) == 0 {
		return state, true
	}
	next := []byte(state)
	for _, s := range steps {
		current := next[s.offset:][:codeSize]
		if !s.write && string(current) != s.code && string(current) != unknownCode {
			return state, false
		}
		copy(current, s.code)
	}
	return string(next), true
}
