//go:build unix

package readme

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestMavenRunsTheREADME(t *testing.T) {
	slowtest.LongOnly(t, "it hunts a JVM twice with no setting")
	x := mavenProject(t)
	if x == nil {
		return
	}
	const page, file = "README.md", "src/test/java/OrdersTest.java"
	require.Equal(t, commandOf(t, javaTutorial, "mvn -f"), commandOf(t, page, "mvn -f"))
	dependency := strings.Join(strings.Fields(blocksOf(t, page, "xml")[0]), "")
	require.Contains(t, blocksOf(t, javaTutorial, "xml")[0], dependency)

	test := blocksOf(t, page, "java")[0]
	x.write(file, test)
	out, exit := x.sh(commandOf(t, page, "mvn test"))
	require.Equal(t, 1, exit, out)
	requireShown(t, blocksOf(t, page, "text")[2], out)

	creation := regexp.MustCompile(`zk\.create\(.*;`)
	statements := creation.FindAllString(document(t, page), -1)
	require.Len(t, statements, 2, "the mistake and its fix")
	x.write(file, strings.Replace(test, statements[0], statements[1], 1))
	x.expect(commandOf(t, page, "mvn test"), 0, "noOrderIsPlacedTwice")
}
