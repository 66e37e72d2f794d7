package witness_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// The service refuses what it is asked for a reason, and the tree has that reason or not. Client 1 lives on, so that nothing goes
// with its session.
func TestWhyTheServiceRefuses(t *testing.T) {
	made := told{client: 1, op: "create", path: "/a", text: "x", zxid: 1}
	child := told{client: 1, op: "create", path: "/a/b", zxid: 2}
	lives := told{client: 1, op: "exists", path: "/z", text: "false", zxid: 9}
	refused := func(op string, path wire.Path, version int64, code wire.Code) told {
		return told{client: 2, op: op, path: path, version: version, zxid: 3, code: code}
	}
	for name, c := range map[string]struct {
		calls []told
		legal bool
	}{
		"it is there":                        {[]told{made, refused("create", "/a", 0, wire.NodeExists), lives}, true},
		"it is not there":                    {[]told{refused("create", "/a", 0, wire.NodeExists), lives}, false},
		"nothing is there to change":         {[]told{refused("set", "/a", -1, wire.NoNode), lives}, true},
		"something is there to change":       {[]told{made, refused("set", "/a", -1, wire.NoNode), lives}, false},
		"a child has no parent":              {[]told{refused("create", "/a/b", 0, wire.NoNode), lives}, true},
		"a child has a parent":               {[]told{made, refused("create", "/a/b", 0, wire.NoNode), lives}, false},
		"a node has a child":                 {[]told{made, child, refused("delete", "/a", -1, wire.NotEmpty), lives}, true},
		"a node may have a child":            {[]told{made, {client: 3, op: "create", path: "/a/b"}, refused("delete", "/a", -1, wire.NotEmpty), lives}, true},
		"a node has no child":                {[]told{made, refused("delete", "/a", -1, wire.NotEmpty), lives}, false},
		"it has another version":             {[]told{made, refused("delete", "/a", 5, wire.BadVersion), lives}, true},
		"any version will do":                {[]told{made, refused("delete", "/a", -1, wire.BadVersion), lives}, false},
		"who may not read is told no more":   {[]told{made, refused("get", "/a", 0, wire.NoAuth), lives}, true},
		"a multi is done where all is there": {[]told{made, {client: 1, op: "multi", text: "check /a, set /a", zxid: 2}, lives}, true},
		"it is done, and nothing to check":   {[]told{{client: 1, op: "multi", text: "check /a", zxid: 2}, lives}, false},
		"it is done, and nothing to change":  {[]told{{client: 1, op: "multi", text: "set /a", zxid: 2}, lives}, false},
	} {
		t.Run(name, func(t *testing.T) {
			got := check(tell(c.calls...))
			if c.legal {
				require.Equal(t, outcome.Pass, got.Verdict, "%v", got.Findings)
				return
			}
			require.Len(t, got.Findings, 1)
			require.Equal(t, witness.LegalAnswer, got.Findings[0].Rule)
		})
	}
}

// A version is wrong also for a node that was deleted and made again by calls that got no answer.
func TestARefusalByANodeThatWasMadeAnew(t *testing.T) {
	changed := told{client: 1, op: "set", path: "/a", text: "y", version: 1, zxid: 2}
	deleted, again := told{client: 3, op: "delete", path: "/a", version: -1}, told{client: 4, op: "create", path: "/a"}
	lives := told{client: 1, op: "exists", path: "/z", text: "false", zxid: 9}
	refused := func(version int64, at wire.Zxid) told {
		return told{client: 2, op: "delete", path: "/a", version: version, zxid: at, code: wire.BadVersion}
	}
	require.Empty(t, check(tell(made, changed, deleted, again, refused(1, 5), lives)).Findings)
	for why, calls := range map[string][]told{
		"nobody has deleted it":            {made, changed, again, refused(1, 5), lives},
		"nobody has made it again":         {made, changed, deleted, refused(1, 5), lives},
		"there are no zxids for both":      {made, changed, deleted, again, refused(1, 4), lives},
		"the new one has that version too": {made, deleted, again, refused(0, 5), lives},
	} {
		got := check(tell(calls...))
		require.Len(t, got.Findings, 1, why)
		require.Equal(t, witness.LegalAnswer, got.Findings[0].Rule, why)
	}
}
