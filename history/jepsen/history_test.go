package jepsen

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func read(t *testing.T, text string) *History {
	t.Helper()
	h, err := Read([]byte(text))
	require.NoError(t, err)
	return h
}

func summary(h *History) (all []string) {
	for _, op := range h.Ops {
		all = append(all, fmt.Sprintf("%s %s %s %s %s %d-%d", op.Process, op.F, op.Arg, op.Outcome, op.Result, op.From, op.To))
	}
	return all
}

var syntaxes = map[string]string{
	"EDN": `; a comment
{:process 0, :type :invoke, :f :cas, :value [1 "a b"], :node "n1"}
#jepsen.history.Op{:process :nemesis, :type :info, :f :start, :value #object[Foo 0x1 "foo"]}
{:process 0, :type :info, :f :cas, :value [1 "a b"], :error {:fn #'a/b, :re #"\d+\"", :o #<Foo <x> (>}}

^{:meta 1} {:process 1, :type :invoke, :f :read} #_ {:discarded 1}
{:process 1, :type :ok, :f :read, :value 1}`,
	"EDN list": `({:process 0 :type :invoke :f :cas :value [1 "a b"]} {:process :nemesis :type :invoke :f [:a :b]}
{:process 0 :type :info :f :cas :value [1 "a b"]} {:process 1 :type :invoke :f :read} {:process 1 :type :ok :f :read :value 1})`,
	"JSON array": `[ { "process": 0, "type": "invoke", "f": "cas", "value": [1, "a\u0020b"] }, {"process":"nemesis","type":"info","f":"start"},
{"process":0,"type":"info","f":"cas","value":[1.0,"a b"]},{"process":1,"type":"invoke","f":"read","value":null},{"process":1,"type":"ok","f":"read","value":1}]`,
	"JSON lines": `{"process":0,"type":"invoke","f":"cas","value":[1,"a b"]}
{"process":"nemesis","type":"info","f":"start"}

{"process":0,"type":"info","f":"cas","value":[1,"a b"]}
{"process":1,"type":"invoke","f":"read"}
{"process":1,"type":"ok","f":"read","value":1}`,
	"history.txt": "0\t:invoke\t:cas\t[1 \"a b\"]\n:nemesis\t:info\t:start\tCut off {n1\n0\t:info\t:cas\t[1 \"a b\"]\tjava.io.IOException:\n\tat Foo.bar\n" +
		"1   :invoke :read   nil\n1\t:ok\t:read\t1\n",
	"log": "2020-01-02 03:04:05,678{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test\n{:concurrency 2\n :nemesis\n #object[n]\n :nemesis [:kill]}\n" +
		"INFO  jepsen.util - 0\t:invoke\t:cas\t[1 \"a b\"]\n" +
		"INFO [2020-01-02 03:04:05,678] jepsen nemesis - jepsen.util :nemesis\t:info\t:start\tnil\n" +
		"2020-01-02 03:04:05,678{GMT}\tINFO\t[jepsen worker 0] jepsen.print: 0\t:info\t:cas\t[1 \"a b\"]\t:timeout\n" +
		"[worker 1] my.logger 1\t:invoke\t:read\tnil\nINFO  jepsen.util - 1\t:ok\t:read\t1\n{:valid? true}\n",
}

func TestEverySyntaxGivesTheSameOperations(t *testing.T) {
	t.Parallel()
	for name, text := range syntaxes {
		for _, file := range []string{text, "\uFEFF\n" + strings.ReplaceAll(text, "\n", "\r\n\r\n")} {
			h := read(t, file)
			require.Equal(t, []string{`0 cas [1 "a b"] :info [1 "a b"] 1-2`, "1 read nil :ok 1 3-4"}, summary(h), name)
			require.Len(t, h.Nemesis, 1, name)
		}
	}
}

func TestEqualValuesHaveOneCanonicalForm(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, equal := range []string{
		`1 1N +1 0x1 2/2`, `1.0 1.00 1e0`, `1.5M 1.50M`, `"1" "\u0031"`, `:a`, `"a"`, `a`, `nil`, `"nil"`, `[1 2] (1, 2N)`, `[2 1]`, `#{1 2} #{2 1}`,
		`{:a 1 :b (2)} {:b [2] :a 1}`, `{:a [2] :b 1}`, `"𝄞" "\ud834\udd1e"`, `"\ud834"`, `"\ud835"`, `99999999999999999999 99999999999999999999N`, `99999999999999999998`,
	} {
		values, err := ParseValues(equal)
		require.NoError(t, err)
		for _, v := range values {
			require.Equal(t, values[0].Canonical(), v.Canonical())
		}
		require.False(t, seen[values[0].Canonical()], equal)
		seen[values[0].Canonical()] = true
	}
}

func TestOrder(t *testing.T) {
	t.Parallel()
	// The fields are those of a write's invocation and completion, and then of a read's.
	for fields, want := range map[[4]string]struct{ intervals, note string }{
		{":index 0 :time 9", ":index 1 :time 9", ":index 2 :time 1", ":index 5 :time 2"}: {"1-2 3-4", ""},
		{":index 2", ":index 3", ":index 0", ":index 1"}:                                 {"3-4 1-2", "ordered by :index, which goes back at line 3"},
		{":time 1", ":time 4", ":time 2", ":time 3"}:                                     {"1-4 2-3", "ordered by :time, which goes back at line 3"},
		{":time 1.1", ":time 1.4", ":time 1.2", ":time 1.3"}:                             {"1-4 2-3", "ordered by :time"},
		{":time 2", ":time 3", ":time 1", ":time 2"}:                                     {"2-3 1-2", "ordered by :time"},
		{":index 0 :time 3", ":index 1 :time 4", ":index 0 :time 1", ":index 1 :time 2"}: {"3-4 1-2", "ordered by :time"},
		{":time 5", "", ":time 1", ":time 2"}:                                            {"1-2 3-4", "not all events have one"},
		{":time 5", ":time 4", ":time 6", ":time 7"}:                                     {"1-2 3-4", "contradicts the order of a process's own events"},
	} {
		h := read(t, fmt.Sprintf("{:process 0 :type :invoke :f :write %s}\n{:process 0 :type :ok :f :write %s}\n"+
			"{:process 1 :type :invoke :f :read %s}\n{:process 1 :type :ok :f :read %s}", fields[0], fields[1], fields[2], fields[3]))
		w, r := h.Ops[0], h.Ops[1]
		if w.F == "read" {
			w, r = r, w
		}
		require.Equal(t, want.intervals, fmt.Sprintf("%d-%d %d-%d", w.From, w.To, r.From, r.To), fields)
		require.Contains(t, strings.Join(h.Notes, ""), want.note, fields)
		require.Equal(t, want.note == "", len(h.Notes) == 0, fields)
	}
}

func TestANamedProcessThatInvokesIsAClient(t *testing.T) {
	t.Parallel()
	h := read(t, `{:process :a :type :invoke :f :read} {:process :clock :type :info :f :bump} {:process :a :type :ok :f :read :value 1}`)
	require.Equal(t, []string{"a read nil :ok 1 1-2"}, summary(h))
}

func TestErrorsNameTheLine(t *testing.T) {
	t.Parallel()
	const json, text = `{"process":0,"type":"invoke","f":"read"}` + "\n", "0\t:invoke\t:read\tnil\n"
	for file, want := range map[string]string{
		json + `{"process":0,"type":"OK","f":"read"}`:                   `line 2: expected :type :invoke, :ok, :fail or :info, found "OK"`,
		json + `{"process":0,"type":"ok","f":"read","type":"fail"}`:     `line 2: duplicate key "type"`,
		json + `{"process":0,"type":"ok","f":"read","index":"1"}`:       `line 2: expected an integer as :index, found "1"`,
		json + "\n\n" + `{"process":0 "type":"ok"}`:                     `line 4: invalid character '"' after object key:value pair`,
		json + `{"process":0`:                                           `line 2: the file is truncated: it ends inside a JSON value`,
		"[{:process 0 :type :invoke :f :read}\n":                        "line 1: expected ] for what is opened here, but the text ends",
		"{:process 0 :type :invoke :f :read :value 1\n:value 2}":        "line 2: duplicate key :value",
		text + "0\t:okay\t:read\t1":                                     "line 2: expected :type :invoke, :ok, :fail or :info, found :okay",
		"title\n" + text + "0\t:okay\t:read\t1":                         "line 3: expected :type :invoke, :ok, :fail or :info, found :okay",
		text + "0 ok read 1":                                            `line 2: expected a process, a type, an operation and a value, such as 0 :invoke :read nil, found "0 ok read 1"`,
		text + "0\t:ok\t:read\t1 2":                                     `line 2: expected one value, found "1 2"`,
		"INFO jepsen.util - " + text + "INFO jepsen.util - 0\t:ok\t:re": "line 2: expected a value, but the text ends",
		"hello": `no line is an operation of a history in EDN, JSON or text; the first is "hello"`,
		"{:process 0 :type :invoke :f :read :index 0} {:process 0 :type :ok :f :read :index 1}\n{:process 1 :type :invoke :f :read :index 0}": "line 2: :index 0 occurs twice and there is no :time, so the order of events is unknown",
	} {
		_, err := Read([]byte(file))
		require.EqualError(t, err, want)
	}
}

func TestATimeThatCompletionsOnlyCopyDoesNotOrder(t *testing.T) {
	t.Parallel()
	h := read(t, `{:process 0 :type :invoke :f :read :time 1} {:process 1 :type :invoke :f :write :value 1 :time 2}
		{:process 1 :type :ok :f :write :value 1 :time 2} {:process 0 :type :ok :f :read :value 1 :time 1}`)
	require.Equal(t, []string{"0 read nil :ok 1 1-4", "1 write 1 :ok 1 2-3"}, summary(h))
}
