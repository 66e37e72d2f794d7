package registers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// told writes a history: "A write 3" begins an operation, "A ok" and the like end it.
func told(t *testing.T, story string) string {
	var b strings.Builder
	last := map[string]string{}
	for line := range strings.SplitSeq(strings.TrimSpace(story), ", ") {
		who, what, _ := strings.Cut(line, " ")
		typ, value, _ := strings.Cut(what, " ")
		switch typ {
		case "ok", "fail", "info":
		case "read", "write", "cas":
			last[who], typ = typ, "invoke"
		default:
			t.Fatal(line)
		}
		if value == "" {
			value = "nil"
		}
		process := string(who[0] - 'A' + '0')
		b.WriteString("{:type :" + typ + " :f :" + last[who] + " :process " + process + " :value " + value + "}\n")
	}
	return b.String()
}

func TestRegisters(t *testing.T) {
	for name, c := range map[string]struct {
		story   string
		verdict outcome.Verdict
		says    string
	}{
		"a read of what was written last": {"A write 1, A ok 1, B read, B ok 1", outcome.Pass, ""},
		"a stale read":                    {"A write 1, A ok 1, A write 2, A ok 2, B read, B ok 1", outcome.Fail, `"register.read" by client B on register ("1")`},
		"a read beside a write":           {"A write 1, A ok 1, A write 2, B read, B ok 1, B read, B ok 2, A ok 2", outcome.Pass, ""},
		"a read that goes back":           {"A write 1, A ok 1, A write 2, B read, B ok 2, B read, B ok 1, A ok 2", outcome.Fail, "client B"},
		"what it held first":              {"B read, B ok 7, A read, A ok 7", outcome.Pass, ""},
		"two things that it held first":   {"B read, B ok 7, A read, A ok 8", outcome.Fail, "client A"},
		"a write that took effect late":   {"A write 1, A info 1, B write 2, B ok 2, B read, B ok 2, B read, B ok 1", outcome.Pass, ""},
		"a write that took effect twice":  {"A write 1, A info 1, B write 2, B ok 2, B read, B ok 1, B write 3, B ok 3, B read, B ok 1", outcome.Fail, "client B"},
		"a write that has failed is read": {"B write 2, B ok 2, A write 1, A fail 1, B read, B ok 1", outcome.Fail, "client B"},
		"a write that never returned":     {"B write 2, B ok 2, A write 1, B read, B ok 1", outcome.Pass, ""},
		"a write that nobody saw, of what somebody else had written": {
			"B write 0, B ok 0, B write 1, B ok 1, C read, B write 2, B ok 2, A write 1, C ok 1, A info 1, B read, B ok 2", outcome.Pass, ""},
		"a write that nobody saw, of what was there first": {
			"C read, B write 2, B ok 2, A write 1, C ok 1, A info 1, B read, B ok 2", outcome.Pass, ""},
		"a change":                   {"A write 1, A ok 1, B cas [1 2], B ok [1 2], A read, A ok 2", outcome.Pass, ""},
		"a change of something else": {"A write 1, A ok 1, B cas [3 2], B ok [3 2]", outcome.Fail, `"register.cas" by client B on register ("3 -> 2")`},
		"two changes of the same":    {"A write 1, A ok 1, B cas [1 2], A cas [1 3], B ok [1 2], A ok [1 3]", outcome.Fail, "register.cas"},
		"a change that was refused":  {"A write 1, A ok 1, B cas [3 2], B fail [3 2], A read, A ok 1", outcome.Pass, ""},
		"reads without an answer":    {"A read, A info", outcome.Vacuous, ""},
	} {
		t.Run(name, func(t *testing.T) {
			l, err := edn.Read(strings.NewReader(told(t, c.story)))
			require.NoError(t, err)
			x := Model().Check(l)
			require.Equal(t, c.verdict, x.Verdict, x)
			if c.says != "" {
				require.Len(t, x.Findings, 1)
				require.Equal(t, Rule.ID, x.Findings[0].Rule)
				require.Contains(t, x.Findings[0].Message, c.says)
			}
		})
	}
}

// What is said of one register says nothing of another.
func TestEachRegisterIsJudgedByItself(t *testing.T) {
	l, err := edn.Read(strings.NewReader(`
		{:type :invoke :f :write :process 0 :value [1 5]} {:type :ok :f :write :process 0 :value [1 5]}
		{:type :invoke :f :read :process 0 :value [2 nil]} {:type :ok :f :read :process 0 :value [2 nil]}`))
	require.NoError(t, err)
	x := Model().Check(l)
	require.Equal(t, outcome.Pass, x.Verdict)
	require.Equal(t, 2, x.Examined)
}
