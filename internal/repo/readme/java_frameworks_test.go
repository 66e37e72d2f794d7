//go:build unix

package readme

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestMavenGivesExistingTestsTheirNativeVerdicts(t *testing.T) {
	const folder = "internal/repo/readme/testdata/frameworks"
	x := mavenProjectOf(t, document(t, folder+"/pom.xml"))
	if x == nil {
		return
	}
	x.copyIn(folder)
	tests := slowtest.Size("Ordered*,Ignored*,Plain*#passesByThrowing", "*Test")
	out, exit := x.sh("mv *.java src/test/java && mvn test -Dzoobreak.no-faults -Dtest='" + tests + "'")
	require.Equal(t, 1, exit, out)
	require.Contains(t, out, slowtest.Size("Tests run: 5, Failures: 1, Errors: 0, Skipped: 0", "Tests run: 16, Failures: 3, Errors: 0, Skipped: 4"))
	require.Contains(t, out, "fails without any fault or delay")
	require.Contains(t, out, "@Simulated has no effect on IgnoredJUnit4Test")
	require.NotRegexp(t, `OUTSIDE|\[bug\]|\.passes\S*: (fail|skipped)|no effect on [^I]`, out)
	x.expect("find . -path '*zoobreak-plans*.json' | grep .", 1, "")
}
