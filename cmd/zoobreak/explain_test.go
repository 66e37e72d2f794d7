package main_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/jepsenmodels"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// One of each kind, as people read it.
func TestExplain(t *testing.T) {
	t.Parallel()
	long(t)
	for _, name := range []string{"B13", "ack-before-sync", "ME-belief", "lesson-deposed", "config-agreement", "recipe-semaphore", "program stood still", "pause", "unsynced"} {
		r := zoobreak(t, append([]string{"explain"}, strings.Fields(name)...)...)
		require.Zero(t, r.code, r.err)
		golden(t, "explain-"+strings.ReplaceAll(name, " ", "-")+".golden", r.out)
	}
}

// Whatever a list or a finding names is explained, and what is proposed to be tried is there.
func TestEverythingThatIsNamedIsExplained(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	names := func(list string) (all []string) {
		for _, o := range zoobreak(t, "list", list, "--json").lines(t) {
			all = append(all, o["name"].(string))
		}
		return all
	}
	told, called := zoobreak(t, "explain", "--json").lines(t), map[string]bool{}
	for _, e := range told {
		require.Equal(t, "explanation", e["type"])
		require.NotNil(t, e["steps"], e["name"])
		called[e["name"].(string)] = true
	}
	for _, list := range []string{"rules", "bugs", "faults", "triggers", "hazards", "patterns", "warnings"} {
		for _, name := range names(list) {
			require.True(t, called[name], "%s of list %s", name, list)
		}
	}
	for _, name := range names("recipes") {
		mistake := strings.ToLower(strings.TrimPrefix(name, "naive-"))
		require.True(t, called[name] || called[strings.ToUpper(mistake[:1])+mistake[1:]], name)
	}
	judges := append(names("checkers"), models.Names()...)
	there := append(append(names("scenarios"), names("recipes")...), append(names("lessons"), names("bugs")...)...)
	for _, e := range told {
		require.NotEmpty(t, e["commands"], e["name"])
		for _, c := range e.list(t, "commands") {
			words := strings.Fields(c["line"].(string))
			if words[1] == "replay" {
				require.Equal(t, "DIR", words[2])
				continue
			}
			if words[1] == "explain" {
				require.True(t, len(words) == 2 || called[words[2]], c["line"])
				continue
			}
			if words[1] == "list" {
				require.Equal(t, e["kind"].(string)+"s", words[2])
				continue
			}
			if words[1] == "check" {
				require.Equal(t, []string{"zoobreak", "check", "FILE", "--model"}, words[:4])
				require.Contains(t, judges, words[4])
				continue
			}
			require.Contains(t, []string{"hunt", "run"}, words[1])
			i := 2
			for ; i < len(words) && !strings.HasPrefix(words[i], "--"); i++ {
				require.Contains(t, there, strings.TrimSuffix(words[i], "-fixed"), e["name"])
			}
			require.Greater(t, i, 2, "%s: what is run is named", e["name"])
			if words[1] == "hunt" && i < len(words) {
				require.Equal(t, "--bug", words[i])
				require.Contains(t, there, words[i+1])
			}
		}
	}
	require.Equal(t, len(told), strings.Count(zoobreak(t, "explain").out, "\n"), "one line each")
}
