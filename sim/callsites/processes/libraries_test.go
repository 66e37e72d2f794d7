package processes

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func functions(lines []recorded.Line) (all []string) {
	for _, l := range lines {
		all = append(all, l.Function)
	}
	return all
}

// through returns a stack on which a file takes a lock of kazoo through an installed package.
func through(file string) []history.Site {
	const installed = "/usr/lib/python3/dist-packages/"
	return []history.Site{
		frames.Python("KazooClient._call", installed+"kazoo/client.py", 1),
		frames.Python("Lock._inner_acquire", installed+"kazoo/recipe/lock.py", 2),
		frames.Python("KazooRetry.__call__", installed+"kazoo/retry.py", 3),
		frames.Python("Driver.take", installed+"tooz/drivers/zookeeper.py", 4),
		frames.Python("with_retries", installed+"tooz/utils.py", 5),
		frames.Python("main", file, 6),
	}
}

func TestALibraryIsUnderTestIfATestCallsItOrNamesIt(t *testing.T) {
	for _, c := range []struct {
		file           string
		named          []string
		own, libraries []string
	}{
		{"service.py", nil, []string{"main"}, []string{"Lock._inner_acquire", "Driver.take"}},
		{"test_lock.py", nil, []string{"Driver.take", "main"}, []string{"Lock._inner_acquire"}},
		{"service.py", []string{"tooz"}, []string{"Driver.take", "main"}, []string{"Lock._inner_acquire"}},
		{"service.py", []string{"kazoo.recipe"}, []string{"Lock._inner_acquire", "main"}, nil},
	} {
		g, stack := New(&history.Log{}, nil, c.named).Guest(1, "", func(string) string { return "" }), through(c.file)
		g.noteTested(stack)
		require.Equal(t, c.own, functions(g.userLines(stack)), c)
		require.Equal(t, c.libraries, functions(g.libraryLines(stack[:g.firstOfUser(stack)])), c)
	}
}

func TestThePackageOfAJar(t *testing.T) {
	for method, want := range map[string]string{
		"io.seata.discovery.registry.zk.Service.doLookup":                "io.seata",
		"org.apache.helix.manager.Manager.connect":                       "org.apache.helix",
		"org.springframework.integration.zookeeper.lock.Registry.obtain": "org.springframework.integration.zookeeper",
		"org.springframework.aop.Proxy.invoke":                           "",
		"org.I0Itec.zkclient.ZkClient.getChildren":                       "",
	} {
		require.Equal(t, want, packageOf(frames.Java(method, "A.java", 1)), method)
	}
}
