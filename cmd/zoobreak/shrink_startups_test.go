//go:build linux

package main_test

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// failingClient fails with any number of clients, so only the cost of a start-up keeps shrinking from removing them.
const failingClient = `public class Fails {
    public static void main(String[] args) throws Exception {
        String[] server = System.getenv("ZOOKEEPER").split("[:,]");
        new java.net.Socket(server[0], Integer.parseInt(server[1])).close();
        Thread.sleep(300);
        System.out.println("zoobreak: fail broken");
        Thread.sleep(1000000);
    }
}`

func TestShrinkingKeepsTheStartUpOfJVMs(t *testing.T) {
	slowtest.LongOnly(t, "it shrinks a plan of JVMs")
	slowtest.ShortSeeds(t)
	if _, err := os.Stat("/usr/bin/javac"); err != nil {
		t.Skip("it needs Debian's JDK")
	}
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"Fails.java": failingClient})
	javac := exec.Command("/usr/bin/javac", "Fails.java")
	javac.Dir = dir
	require.NoError(t, javac.Run())

	out := zoobreak("hunt", "-v", "--clients", "3", "--workers", "1", "--", "/usr/bin/java", "Fails").out
	require.Regexp(t, `0 faults, 0 operations +1 of 1`, out)
	require.Contains(t, []int{1, 2}, startUpsIn(out), out)
}
