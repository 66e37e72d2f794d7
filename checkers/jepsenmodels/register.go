package models

import (
	"errors"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/internal/linearize"
	"github.com/zoobreak/zoobreak/history/jepsen"
)

var linRegister = rule{"LIN-register", "Reads and writes of a register have one order that respects real time, in which each read returns what was written last."}

// checkRegister follows Knossos: the register starts as nil, and a read of nil is possible in every state.
// Such a read can also be a lost write, so a pass that depends on it needs the user to name the model.
func checkRegister(c *checker, ops []*jepsen.Op) error {
	accesses, err := accessesOf(ops)
	if err != nil {
		return err
	}
	initial := canonical(c.start(jepsen.Nil))
	result := linearize.Register(accesses, initial)
	if strict := result; strict.Verdict != linearize.Linearizable && dropNilReads(accesses) {
		result = linearize.Register(accesses, initial)
		if result.Verdict == linearize.Linearizable {
			c.compareWithLiteralNil(strict, ops, "--model cas-register allows that, and --model linear-register takes nil literally")
		}
	}
	if result.Verdict == linearize.Violated && c.initial == nil && initial != nil && linearize.Register(accesses, nil).Verdict == linearize.Linearizable {
		c.note("%s would be valid if the register did not start as nil (--initial)", ops[result.Stuck])
	}
	c.searched(linRegister, "register.", result, ops)
	return nil
}

// compareWithLiteralNil is for a history that is valid if a read of nil says nothing. It takes the result of the search in which
// nil is a value like others.
func (c *checker) compareWithLiteralNil(literal linearize.Result, ops []*jepsen.Op, remedy string) {
	const relies = "%s is valid only if a read of nil matches any value, as in Knossos; %s"
	switch {
	case literal.Verdict == linearize.Violated && c.guessed:
		c.undecided(relies, ops[literal.Stuck], remedy)
	case literal.Verdict == linearize.Violated:
		c.note(relies, ops[literal.Stuck], remedy)
	case literal.Verdict == linearize.Undecided && c.guessed:
		c.undecided("the search gave up at %s, unless a read of nil matches any value; %s", ops[literal.Stuck], remedy)
	}
}

// checkOwnRegister has the semantics of our own format: the initial value is unknown, and nil is a value like others.
func checkOwnRegister(c *checker, ops []*jepsen.Op) error {
	if looksVersioned(ops) {
		return errors.New("the values are [version value]; use --model versioned-register")
	}
	accesses, err := accessesOf(ops)
	if err == nil {
		c.searched(linRegister, "register.", linearize.Register(accesses, canonical(c.initial)), ops)
	}
	return err
}

func canonical(v *jepsen.Value) *string {
	if v == nil {
		return nil
	}
	text := v.Canonical()
	return &text
}

func dropNilReads(accesses []linearize.Access) (dropped bool) {
	for i := range accesses {
		if a := &accesses[i]; a.Reads && !a.Writes && a.Old == "nil" {
			a.Reads, dropped = false, true
		}
	}
	return dropped
}

func accessesOf(ops []*jepsen.Op) ([]linearize.Access, error) {
	accesses := make([]linearize.Access, len(ops))
	for i, op := range ops {
		a := &accesses[i]
		a.Call, a.Return = op.From, returned(op)
		if op.F == "read" {
			a.Reads, a.Old = succeeded(op), op.Result.Canonical()
			continue
		}
		value, err := argument(op)
		if err != nil {
			return nil, err
		}
		if op.F == "cas" {
			old, written, ok := value.Pair()
			if !ok {
				return nil, expected(op.Line, op, "[OLD NEW]", value)
			}
			a.Reads, a.Old, value = notFailed(op), old.Canonical(), written
		}
		a.Writes, a.New = notFailed(op), value.Canonical()
	}
	return accesses, nil
}

// looksVersioned recognizes Jepsen's etcd test: each invocation has the value [nil ...], where nil stands for the
// version. A history of nothing but compare-and-set from nil has that shape too, but no pair after the nil.
func looksVersioned(ops []*jepsen.Op) bool {
	return !slices.ContainsFunc(ops, func(op *jepsen.Op) bool {
		version, value, ok := op.Arg.Pair()
		_, _, isPair := value.Pair()
		return !ok || !version.IsNil() || op.F == "cas" && !isPair
	})
}

// versioned is the state of a versioned register. A negative version and an empty value are unknown.
type versioned struct {
	version int64
	value   string
}

// checkVersioned checks values [version value]. The version starts at 0 and grows by 1 with each update; nil in
// either place of a result matches anything.
func checkVersioned(c *checker, ops []*jepsen.Op) error {
	ops, initial := filter(ops, notFailed), c.start(jepsen.Nil)
	result, err := searchVersioned(ops, initial, false)
	if err != nil {
		return err
	}
	if c.guessed && result.Verdict == linearize.Linearizable && slices.ContainsFunc(ops, readsNoValue) {
		literal, _ := searchVersioned(ops, initial, true) // the same operations had no error
		c.compareWithLiteralNil(literal, ops, "--model versioned-register allows that")
	}
	c.searched(linRegister, "register.", result, ops)
	return nil
}

// readsNoValue reports whether an operation on a versioned register has read nil.
func readsNoValue(op *jepsen.Op) bool {
	_, value, isPair := op.Result.Pair()
	return op.F == "read" && succeeded(op) && (!isPair || value.IsNil())
}

// searchVersioned with takesNil lets a read of nil match only a register that has no value.
func searchVersioned(ops []*jepsen.Op, initial *jepsen.Value, takesNil bool) (linearize.Result, error) {
	p := linearize.Problem[versioned]{Initial: versioned{version: -1}, Unknown: versioned{version: -1}}
	if initial != nil {
		p.Initial = versioned{0, initial.Canonical()}
	}
	written := map[int64]bool{}
	for _, op := range ops {
		before, after, err := transition(op)
		if err != nil {
			return linearize.Result{}, err
		}
		if takesNil && readsNoValue(op) {
			before.value = jepsen.Nil.Canonical()
		}
		step := linearize.Op[versioned]{Call: op.From, Return: returned(op), Class: op.F + op.Arg.Canonical()}
		if op.F == "read" {
			step.Effect = linearize.ReadOnly
		} else if before.version >= 0 {
			written[before.version+1] = true
		}
		step.Step = func(s versioned) (versioned, bool) {
			ok := (before.version < 0 || s.version < 0 || before.version == s.version) && (before.value == "" || s.value == "" || before.value == s.value)
			s.version = max(s.version, before.version)
			if after != "" {
				s.value = after
			}
			if op.F != "read" && s.version >= 0 {
				s.version++
				ok = ok && (before.version >= 0 || !written[s.version]) // each version has one writer
			}
			return s, ok
		}
		p.Ops = append(p.Ops, step)
	}
	return linearize.Check(p), nil
}

// transition returns the state that an operation requires, and the value that it leaves. Unknown parts are free.
func transition(op *jepsen.Op) (before versioned, after string, err error) {
	whole := op.Arg
	if succeeded(op) && !op.Result.IsNil() {
		whole = op.Result
	}
	v, value, ok := whole.Pair()
	version, isNumber := v.Int()
	if !ok || !v.IsNil() && (!isNumber || version < 0 || version == 0 && op.F != "read") {
		return before, "", expected(op.Line, op, "[VERSION VALUE]", whole)
	}
	if before.version = -1; isNumber && op.F == "read" {
		before.version = version
	} else if isNumber {
		before.version = version - 1
	}
	switch old, written, isPair := value.Pair(); {
	case op.F == "write":
		after = value.Canonical()
	case op.F == "cas" && !isPair:
		err = expected(op.Line, op, "[VERSION [OLD NEW]]", whole)
	case op.F == "cas":
		before.value, after = old.Canonical(), written.Canonical()
	case !value.IsNil():
		before.value, after = value.Canonical(), value.Canonical()
	}
	return before, after, err
}
