package models

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/jepsen"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// ednOf writes a history, one operation after the other, each by a new process. "write 1" succeeds, "read nil => 1"
// completes with another value, "info write 1" and "fail write 1" do not succeed, and "& ..." is invoked before the
// previous operation completes. Operations are separated by semicolons.
func ednOf(script string) string {
	var lines []string
	for process, op := range strings.Split(script, "; ") {
		op, concurrent := strings.CutPrefix(op, "& ")
		typ := "ok"
		if first, rest, _ := strings.Cut(op, " "); first == "info" || first == "fail" {
			typ, op = first, rest
		}
		f, values, _ := strings.Cut(op+" ", " ")
		arg, result, differs := strings.Cut(values, " => ")
		if arg == "" {
			arg = "nil"
		}
		if !differs {
			result = arg
		}
		const format = "{:process %d, :type :%s, :f :%s, :value %s}"
		lines = append(lines, fmt.Sprintf(format, process, "invoke", f, arg), fmt.Sprintf(format, process, typ, f, result))
		if n := len(lines); concurrent {
			lines[n-3], lines[n-2] = lines[n-2], lines[n-3]
		}
	}
	return strings.Join(lines, "\n")
}

// verdictOf returns the verdict, and every reason, signature, message and note.
func verdictOf(t testing.TB, file []byte, model, initial string) (outcome.Verdict, string) {
	h, err := jepsen.Read(file)
	require.NoError(t, err)
	if err := h.ChooseKeys(nil); err != nil {
		return outcome.Unknown, err.Error()
	}
	r, err := Check(h, strings.Fields(model), initial)
	require.NoError(t, err)
	if r.NotUnderstood != "" {
		require.Empty(t, r.Checks)
		return outcome.Unknown, r.NotUnderstood
	}
	o := outcome.Outcome{Checks: r.Checks}
	o.Settle(0)
	text := append(append(h.Notes, r.Notes...), o.Reason)
	for _, f := range o.Findings() {
		text = append(text, f.Signature, f.Message)
	}
	return o.Verdict, strings.Join(text, "\n")
}

const (
	pass    = outcome.Pass
	fail    = outcome.Fail
	unknown = outcome.Unknown
)

var cases = []struct {
	script, model, initial string
	verdict                outcome.Verdict
	says                   string
}{
	{"write 1; read nil => 1", "", "", pass, "guessed the model register"},
	{"write 1; write 2; read nil => 1", "", "", fail, ":read 1 by process 2 (line 5) fits no order of the operations before it; one order without it ends with :write 2 by process 1 (line 3)"},
	{"write 1; write 2; & read nil => 1", "", "", pass, ""},
	{"info write 1; write 2; read nil => 1", "", "", pass, ""},
	{"info write 1; read nil => 1; write 2; read nil => 1", "", "", fail, "LIN-register: register.read"},
	{"fail write 3; & read nil => 3", "", "", fail, "would be valid if the register did not start as nil"},
	{"read nil => 3", "", "3", pass, ""},
	{"read nil => 3", "", "any", pass, ""},
	{"read nil => 3", "linear-register", "", pass, ""},
	{"write 1; read", "", "", unknown, "--model linear-register takes nil literally"},
	{"write 1; read", "cas-register", "", pass, "a read of nil matches any value"},
	{"write [nil 5] => [1 5]; read [nil nil] => [nil nil]", "", "", unknown, "--model versioned-register allows that"},
	{"write [nil 5] => [1 5]; read [nil nil] => [nil nil]", "versioned-register", "", pass, ""},
	{"read [nil nil] => [nil nil]; write [nil 5] => [1 5]", "", "", pass, "versioned-register"},
	{"read; write 1; & read", "", "", pass, ""},
	{"write 1; read", "linear-register", "", fail, ""},
	{"write {:a 1 :b [2]}; read nil => {:b (2) :a 1}", "", "", pass, ""},
	{`write 1; read nil => "1"`, "", "", fail, ""},
	{"write [1 2]; write [3 4]; read nil => [1 2]", "", "", fail, ""},
	{"write 1 => 2", "", "", unknown, "line 2: :write completes with the value 2"},
	{"cas [nil 1]; fail cas [1 2]; info cas [1 3] => :timed-out; read nil => 3", "", "", pass, "cas-register"},
	{"write 1; cas [2 3]", "", "", fail, "LIN-register: register.cas"},
	{"write 1; cas 2", "", "", unknown, "line 3: expected [OLD NEW]"},
	{"write 1; cas [1 2]", "register", "", unknown, "the model register does not have :cas (line 3, 1 in all)"},
	{"info read", "", "", outcome.Vacuous, ""},

	{"write [1 5]; write [2 7]; read [1 nil] => [1 5]", "", "", pass, "guessed that values are [key value]"},
	{"write [1 5]; write [2 7]; read [1 5]", "", "", pass, ""},
	{"write [1 5]; cas [1 [5 6]]", "", "", pass, ""},
	{"write [1 5]; write [2 7]; read [1 nil] => [1 7]", "", "", fail, "1 of 2 keys fail"},
	{"write [1 5]; read [1 nil] => [2 5]", "", "", unknown, "choose --keys"},
	{"write [1 [nil 5]] => [1 [1 5]]; info write [1 [nil 6]]; cas [1 [nil [6 7]]] => [1 [3 [6 7]]]; read [1 [nil nil]] => [1 [3 7]]", "", "", pass, "versioned-register"},
	{"write [1 [nil 5]] => [1 [1 5]]; write [1 [nil 5]] => [1 [2 5]]; read [1 [nil nil]] => [1 [1 5]]", "", "", fail, ""},
	{"write [nil 5] => [1 5]; write [nil 6] => [3 6]", "", "", fail, "register.write"},

	{"txn [[:read :x nil]] => [[:read :x 0]]; txn [[:write :x 1] [:write :y 1]]; txn [[:read :x nil] [:read :y nil]] => [[:read :x 1] [:read :y 1]]", "", "", pass, "may start with any value"},
	{"txn [[:write :x 1]]; txn [[:read :x nil]] => [[:read :x nil]]", "", "", unknown, "--model multi-register allows that"},
	{"txn [[:write :x 1]]; txn [[:read :x nil]] => [[:read :x nil]]", "multi-register", "", pass, ""},
	{"txn [[:read :x nil]] => [[:read :x nil]]; txn [[:write :x 1]]; info txn [[:read :x nil] [:write :y 1]]; txn [[:read :y nil]] => [[:read :y 1]]", "", "", pass, ""},
	{"txn [[:read :x nil]] => [[:read :x 0]]", "", "{:x 1}", fail, "LIN-multi-register: txn"},
	{"txn [[:write :x 1] [:write :y 1]]; & txn [[:read :x nil] [:read :y nil]] => [[:read :x 1] [:read :y 0]]", "", "0", fail, ""},
	{"write [7 [[:w 0 1] [:w 1 1]]]; read [7 [[:r 0 nil]]] => [7 [[:r 0 1]]]", "", "", pass, "multi-register"},
	{"txn [[:w :x 1]]; txn [[:r :x nil]] => [[:r :x 1]]", "", "", unknown, "Elle"},
	{"txn [[:w :x 1]]; txn [[:r :x nil]] => [[:r :x 1]]", "multi-register", "", pass, ""},
	{"txn [[:append :x 1]]", "multi-register", "", unknown, "Elle"},
	{"read nil => {0 9}; transfer {:from 0 :to 1 :amount 1}", "", "", unknown, "no model has both :read and :transfer (line 3, 1 in all)"},
	{"fail generate", "", "", unknown, "no model has :generate"},

	{`get nil :key 1 => "" :key 1; append "a" :key 1; & append "b" :key 1; put "c" :key 2; get nil :key 1 => "ba" :key 1`, "", "", pass, "each :key"},
	{`put "a"; append "b"; get nil => "b"`, "", "", fail, "LIN-kv: get"},
	{"put 1; cas [1 2]; delete; get", "", "", pass, ""},
	{"put 1; get", "", "", fail, ""},
	{"put 1 :key 1; get", "", "", unknown, "line 1 has a :key and line 3 has none"},

	{"acquire; release; acquire", "", "", pass, "mutex"},
	{"acquire; info release; acquire", "", "", pass, ""},
	{"acquire; fail release; acquire", "", "", fail, "ME-belief: overlap with a live session"},
	{"acquire; info acquire; acquire", "", "", fail, "ME-belief"},
	{"release", "", "", fail, "LIN-mutex: release"},
	{`acquire ["a" nil]; acquire ["b" nil]; write ["r" 1]; read ["r" nil] => ["r" 2]`, "", "", fail, "LIN-register"},

	{"read nil => 0; add 1; info add 2; fail add 4; read nil => 3; read nil => 1", "", "", pass, "counter"},
	{"add 1; read nil => 0", "", "", fail, "too low: the counter was between 1 and 1"},
	{"add 1; fail add 1; read nil => 2", "", "", fail, "COUNTER-bounds: too high"},
	{"add 5; add -2; & read nil => 13", "", "10", pass, ""},
	{"add 1; read nil => 0; read nil => 1 :final? true", "", "", pass, ":final?"},
	{"add 1; add 1", "", "", unknown, "no counter was read"},
	{"add 1; add 2", "", "", unknown, "choose with --model"},

	{"add 1; info add 2; info add 3; read nil => #{2 1}", "", "", pass, "guessed the model set"},
	{"add 1; add 2; read nil => #{1}", "", "", fail, "lacks 1 of 2 elements; the first is from :add 2"},
	{"info add 1; read nil => [1]; read nil => []", "", "", fail, "SET-lost"},
	{"add 1; & read nil => []", "", "", pass, ""},
	{"add 1; read nil => []; read nil => [1]", "", "", pass, "(line 3) is stale"},
	{"fail add 1; read nil => [1]", "", "", fail, "SET-unexpected"},
	{"add [0 1]; add [1 2]; read [0 nil] => [0 #{1}]; read [1 nil] => [1 #{2}]", "", "", pass, ""},
	{"add 1", "set", "", unknown, "never read"},

	{"enqueue 1; enqueue 2; dequeue nil => 1; fail dequeue", "", "", pass, "guessed the model queue"},
	{"enqueue 1; enqueue 2; dequeue nil => 2; dequeue nil => 1", "", "", unknown, "--model fifo-queue"},
	{"enqueue 1; enqueue 2; dequeue nil => 2; dequeue nil => 1", "queue", "", pass, ""},
	{"enqueue 1; enqueue 2; dequeue nil => 2; dequeue nil => 1", "fifo-queue", "", fail, "overtakes"},
	{"enqueue 1; & enqueue 2; dequeue nil => 2; dequeue nil => 1", "fifo-queue", "", pass, ""},
	{"enqueue 1; enqueue 2; info dequeue; dequeue nil => 2; dequeue", "fifo-queue", "", pass, ""},
	{"enqueue 1; dequeue", "fifo-queue", "", fail, "LIN-fifo-queue"},
	{"enqueue 1; enqueue 2; enqueue 1; dequeue nil => 1; dequeue nil => 1", "fifo-queue", "", fail, ""},
	{"enqueue 1; dequeue nil => 1; dequeue nil => 1", "", "", fail, "QUEUE-duplicate"},
	{"dequeue nil => 1; enqueue 1", "", "", fail, "QUEUE-unexpected"},
	{"enqueue 1; enqueue 2; dequeue nil => 1; drain nil => [2 1]", "", "", pass, "delivers 1 again"},
	{"enqueue 1; enqueue 2; drain nil => [2]", "", "", fail, "QUEUE-lost"},
	{"enqueue 1; enqueue 2; info dequeue; drain nil => [2]", "", "", unknown, "may have taken it"},
}

func TestVerdicts(t *testing.T) {
	t.Parallel()
	for _, c := range cases {
		verdict, text := verdictOf(t, []byte(ednOf(c.script)), c.model, c.initial)
		require.Equal(t, c.verdict.String(), verdict.String(), "%s\n%s", c.script, text)
		require.Contains(t, text, c.says, c.script)
	}
}

func TestAnInitialValueMustFitTheModel(t *testing.T) {
	t.Parallel()
	for _, c := range [][3]string{{"acquire", "0", "does not apply"}, {"add 1; add 1", "any", "must be an integer"}, {"read", "1 2", "not one EDN value"}} {
		h, err := jepsen.Read([]byte(ednOf(c[0])))
		require.NoError(t, err)
		_, err = Check(h, nil, c[1])
		require.ErrorContains(t, err, c[2])
	}
}

// fuzzCheck requires that no file makes a reader or model panic, and that a report has a result or says why not.
func fuzzCheck(t *testing.T, file []byte) {
	h, err := jepsen.Read(file)
	if err != nil || h.ChooseKeys(nil) != nil {
		return
	}
	for _, name := range append(Names(), "") {
		r, err := Check(h, strings.Fields(name), "")
		require.NoError(t, err)
		require.True(t, len(h.Ops) == 0 || (len(r.Checks) == 0) == (r.NotUnderstood != ""))
	}
}

func FuzzEDNHistory(f *testing.F) {
	for _, c := range cases {
		f.Add([]byte(ednOf(c.script)))
	}
	f.Add([]byte(`[#a.B{:process :nemesis :type :info :f :x :index 1 :time 2.5 :value #{#"a" #'b #<c> \d ^e f 1/2 1.0M "\ud834\udd1e"}}]`))
	f.Fuzz(fuzzCheck)
}

func FuzzJSONHistory(f *testing.F) {
	f.Add([]byte(`[{"process":0,"type":"invoke","f":"cas","value":[1,[null,"\u00e9"]],"index":1,"time":2},{"process":0,"type":"ok","f":"cas","index":0,"time":1e3}]`))
	f.Add([]byte(`{"process":1,"type":"invoke","f":"add","key":{"a":true},"value":1}` + "\n" + `{"process":1,"type":"ok","f":"add","value":1}`))
	f.Fuzz(fuzzCheck)
}

func FuzzTextHistory(f *testing.F) {
	f.Add([]byte("0\t:invoke\t:write\t[1 2]\n:nemesis\t:info\t:start\tnil\n0\t:info\t:write\t:timed-out\terror\nmore\n"))
	f.Add([]byte("INFO  jepsen.util - 0\t:invoke\t:read\tnil\nother\nINFO  jepsen.util - 0\t:ok\t:read\t3\n"))
	f.Fuzz(fuzzCheck)
}
