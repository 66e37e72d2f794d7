package spec_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAPastedFileIsReadOrItsDamageIsNamed(t *testing.T) {
	for _, text := range []string{"```yaml\n" + oneRole + "```\n", strings.ReplaceAll(oneRole, " ", "\u00a0")} {
		s, err := readYAML(t, text)
		require.NoError(t, err)
		assert.Equal(t, []string{"sleep", "1"}, s.Roles[0].Command.Args)
	}
	_, err := readYAML(t, "Save this:\n```yaml\n"+oneRole+"```\n")
	assert.ErrorContains(t, err, "line 2 is a Markdown fence")
	_, err = readYAML(t, "```yaml\n"+oneRole+"    cont: 2\n```\n")
	assert.ErrorContains(t, err, "line 5, roles[0].cont: there is no such field")

	s, err := readYAML(t, oneRole+"    files: {a: \"1\u00a0km\"}\n")
	require.NoError(t, err)
	assert.Equal(t, "1\u00a0km", s.Roles[0].Command.Files["a"], "it is data in a file that can be read")
	assert.ErrorContains(t, s.System.Warnings[0], "line 4: it has a no-break space (U+00A0)")
}

func TestAQuotedNumberIsANumberOnlyWhereNoTextCanStand(t *testing.T) {
	s, err := readYAML(t, "zookeeper: \"3\"\nfaults: {max: '2'}\nroles: [{name: a, server: true, count: \"2\", command: [sleep, \"010\"]}]\n")
	require.NoError(t, err)
	assert.Equal(t, []int{3, 2, 2}, []int{s.Service.Roles[0].Count, s.Service.Roles[1].Count, s.Faults.Max})
	assert.Equal(t, []string{"sleep", "010"}, s.Service.Roles[1].Command.Args)

	s, _, err = readShort([]byte(`{"name": "7", "roles": [{"name": "a", "count": "2", "disk": "true", "command": "sleep 1"}]}`))
	require.NoError(t, err)
	assert.Equal(t, []any{"7", 2, true}, []any{s.Name, s.Roles[0].Count, s.Roles[0].Disk})
	_, err = readYAML(t, oneRole+"    count: \"two\"\n")
	assert.ErrorContains(t, err, "line 4, roles[0].count: it is a text, and must be a whole number")
}
