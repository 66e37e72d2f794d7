//go:build unix

package readme

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestMavenGivesExistingTestsTheirNativeVerdicts(t *testing.T) {
	shortSeedsInCI(t)
	const folder = "internal/repo/readme/testdata/frameworks"
	x := mavenProjectOf(t, document(t, folder+"/pom.xml"))
	if x == nil {
		return
	}
	x.copyIn(folder)
	tests := slowtest.Size("Ordered*,Sorted*,Ignored*,Plain*#passesByThrowing", "*Test")
	out, exit := x.sh("mv *.java src/test/java && mvn test -Dzoobreak.no-faults -Dtest='" + tests + "'")
	require.Equal(t, 1, exit, out)
	require.Contains(t, out, slowtest.Size("Tests run: 7, Failures: 1, Errors: 0, Skipped: 0", "Tests run: 18, Failures: 3, Errors: 0, Skipped: 4"))
	require.Contains(t, out, "fails without any fault or delay")
	require.Contains(t, out, "@Simulated has no effect on IgnoredJUnit4Test")
	require.Regexp(t, `passesOnlyAlone: pass(?s:.*)the test has run alone, because after the earlier tests`, out)
	require.NotRegexp(t, `OUTSIDE|\[bug\]|\.passes\S*: (fail|skipped)|no effect on [^I]`, out)
	x.expect("find . -path '*zoobreak-plans*.json' | grep .", 1, "")
}

// projectWithOneFramework has no Jupiter, and a Surefire that runs its tests on JUnit's platform. It may return nil, as mavenProjectOf.
func projectWithOneFramework(t *testing.T, name string) *tutorial {
	folder := "internal/repo/readme/testdata/" + name
	x := mavenProjectOf(t, document(t, folder+"/pom.xml"))
	if x != nil {
		x.copyIn(folder)
		x.expect("mv *.java src/test/java", 0, "")
	}
	return x
}

func TestMavenRunsJUnit4Alone(t *testing.T) {
	shortSeedsInCI(t)
	x := projectWithOneFramework(t, "only-junit4")
	if x == nil {
		return
	}
	tests := slowtest.Size("Retry*,Variable*", "*Test")
	out, exit := x.sh("MODE=broken mvn test -Dzoobreak.no-faults '-Dlistener=RetryTest$Server' -Dtest='" + tests + "'")
	require.Equal(t, 1, exit, out)
	require.Contains(t, out, slowtest.Size("Tests run: 2, Failures: 2, Errors: 0", "Tests run: 8, Failures: 3, Errors: 0"))
	require.Contains(t, out, "expected:<[good]> but was:<[broken]>")
	require.Regexp(t, `passesTheSecondTime failed with AssertionError at RetryTest.java:\d+, and its framework retried it`, out)
	require.NotRegexp(t, `\.passesWith\S*: (fail|skipped)`, out)
}

func TestMavenRunsTestNgAlone(t *testing.T) {
	shortSeedsInCI(t)
	x := projectWithOneFramework(t, "only-testng")
	if x == nil {
		return
	}
	const settings = "mvn test -Dzoobreak.no-faults -Dtest=SettingsTest '-Dlistener=SettingsTest$Server' -Dzoobreak.accept="
	out, exit := x.sh(settings + "passes-on-retry")
	require.Equal(t, 0, exit, out)
	require.Contains(t, out, "Tests run: 1, Failures: 0, Errors: 0, Skipped: 0")
	require.NotContains(t, out, "has run without")
	if !slowtest.Long() {
		return
	}
	const listeners = "mvn test -Dzoobreak.no-faults -Dtest=ListenersTest -Dlistener='ListenersTest$'"
	x.expect(settings+"gave-up", 1, "and its framework retried it")
	x.expect(listeners+"Audit", 1, "a server was left running")
	for _, listener := range []string{"Docker", "Premise", "Switch", "Stage"} {
		x.expect("STAGE=ci "+listeners+listener, 0, "the test has run without the build's ListenersTest")
	}
}

func TestMavensListenersSelectSimulatedTestsOfTestNg(t *testing.T) {
	x := projectWithOneFramework(t, "only-testng")
	if x == nil {
		return
	}
	for _, listener := range []string{"ByAnnotations", "ByBaseClass"} {
		out, exit := x.sh("mvn test -Dzoobreak.no-faults -Dtest=SelectedTest -Dlistener='SelectedTest$'" + listener)
		require.Equal(t, 1, exit, out)
		require.Contains(t, out, "Tests run: 1, Failures: 1, Errors: 0, Skipped: 0")
		require.Contains(t, out, "the selected test has run")
		require.NotContains(t, out, "has no effect")
	}
}
