package zoocfg_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"
	"unicode/utf16"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
	"github.com/zoobreak/zoobreak/server/zoocfg"
)

// No test in this file opens a socket: some of these files mean "every interface".

const (
	common = "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=DIR\n"
	local  = common + "clientPortAddress=127.0.0.1\nclientPort=2181\n"
	others = "server.2=127.0.0.1:2889:3889\nserver.3=127.0.0.1:2890:3890\n"
	first  = "server.1=127.0.0.1:2888:3888"
)

// realFiles are forms that occur in practice, each with a part of its right description.
var realFiles = []struct{ name, text, myid, want string }{
	{"client address in both places", common + "clientPort=2181\n" + others + first + ";127.0.0.1:2181", "1", "client=127.0.0.1:2181"},
	{"wildcard and a host in the line", common + "clientPort=2181\nclientPortAddress=0.0.0.0\n" + others + first + ";127.0.0.1:2181", "1", "client=127.0.0.1:2181"},
	{"client address in the line", common + others + first + ":PARTICIPANT;[::1]:2181", "1", "client=[::1]:2181"},
	{"empty host in the line", common + others + first + ";:2181", "1", "client=127.0.0.1:2181"},
	{"port alone in the line", common + others + first + ";2181", "1", "client=:2181"},
	{"two ports", local + others + first + ";127.0.0.1:2182", "1", "refused"},
	{"empty host", common + "clientPortAddress=\nclientPort=2181", "", "client=127.0.0.1:2181"},
	{"host in brackets", common + "clientPortAddress=[::1]\nclientPort=+02181", "", "client=[::1]:2181"},
	{"port 0", common + "clientPort=0", "", "client= "},
	{"trailing backslash", "dataDir=data\\\\\n" + "clientPortAddress=127.0.0.1\nclientPort=2181", "", `dir=data\ client=127.0.0.1:2181`},
	{"backslash after a comment", common + "# C:\\\nclientPortAddress=127.0.0.1\nclientPort=2181", "", "client=127.0.0.1:2181"},
	{"Windows path", local + `dataDir=C\:\\zk\\data`, "", `dir=C:\zk\data `},
	{"bad escape", local + `dataDir=C:\users`, "", "refused"},
	{"Unicode escape", local + `dataDir=donn\u00e9es\ud83d\ude00`, "", "dir=données😀 "},
	{"Latin-1", local + "dataDir=donn\xe9es", "", "dir=données "},
	{"continued key and value", local + "tick\\\r\n  Time=1\\\r\n\t500\\", "", "tick=1500"},
	{"CR line ends", strings.ReplaceAll(local, "\n", "\r"), "", "client=127.0.0.1:2181"},
	{"byte-order mark", "\ufeff# comment\n" + local, "", "tick=2000"},
	{"colons", strings.ReplaceAll(local, "=", ": "), "", "client=127.0.0.1:2181"},
	{"blanks", strings.ReplaceAll(local, "=", "\t") + "word", "", "client=127.0.0.1:2181"},
	{"leading zeros", local + "tickTime=0500\ninitLimit=010", "", "tick=500 init=10"},
	{"comment after a number", local + "tickTime=500 # ms", "", "refused"},
	{"overridden bad value", "tickTime=${TICK}\n" + local, "", "tick=2000"},
	{"no tickTime", "dataDir=DIR\nclientPort=2181\ninitLimit=0", "", "tick=3000"},
	{"limits out of range", local + "autopurge.snapRetainCount=1\nmaxClientCnxns=-1\nsnapSizeLimitInKb=-1\nsnapCount=1", "", "keep=3 cnxns=0"},
	{"another super user", local + "DigestAuthenticationProvider.superDigest=admin:aGFzaA==", "", "tick=2000"},
	{"unused key store", local + "ssl.keyStore.type=JKS", "", "tick=2000"},
	{"escaped colons", local + strings.ReplaceAll(others+first, ":", `\:`), "1", "voters=[1 2 3]"},
	{"repeated server", local + others + first + "\n" + first + ":observer;", "1\r\n# me\r\n", "voters=[2 3] observers=[1]"},
	{"server 0", local + others + "server.0=127.0.0.1:2888:3888:", "0", "voters=[0 2 3]"},
	{"server 255", local + others + "server.255=127.0.0.1:2888:3888", "255", "voters=[2 3 255]"},
	{"server 1001", local + others + "server.1001=127.0.0.1:2888:3888", "1001", "voters=[2 3 1001]"},
	{"standalone with myid 0", local, "0", "voters=[]"},
	{"one server without myid", local + first, "", "voters=[1]"},
	{"ensemble without myid", local + others + first, "", "refused"},
}

func writeCfg(t *testing.T, text, myid string) string {
	dir := t.TempDir()
	if myid != "" {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "myid"), []byte(myid), 0o600))
	}
	name := filepath.Join(dir, "zoo.cfg")
	require.NoError(t, os.WriteFile(name, []byte(strings.ReplaceAll(text, "DIR", filepath.ToSlash(dir))), 0o600))
	return name
}

func describe(name string) string {
	settings, err := zoocfg.ReadFile(name)
	if err != nil {
		return "refused"
	}
	c, _, err := zoocfg.Build(settings)
	if err != nil {
		return "refused"
	}
	var voters, observers []int
	if c.Ensemble != nil {
		voters, observers = numbers(c.Ensemble.Voters()), numbers(c.Ensemble.Observers())
	}
	return fmt.Sprintf("dir=%s client=%s tick=%d init=%d sync=%d keep=%d cnxns=%d voters=%v observers=%v", c.Dir, c.Client,
		c.Tick.Milliseconds(), c.InitLimit, c.SyncLimit, cmp.Or(c.KeepSnapshots, 3), max(cmp.Or(c.PerAddress, 60), 0), voters, observers)
}

func numbers(ids []quorum.ID) (all []int) {
	for _, id := range ids {
		all = append(all, id.Number())
	}
	slices.Sort(all)
	return all
}

func TestRealFiles(t *testing.T) {
	t.Parallel()
	for _, c := range realFiles {
		assert.Contains(t, describe(writeCfg(t, c.text, c.myid)), c.want, c.name)
	}
}

func TestApacheZooKeeperReadsTheSame(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	var files []string
	for _, c := range realFiles {
		files = append(files, writeCfg(t, c.text, c.myid))
	}
	lines := strings.Split(strings.TrimSpace(apachezk.Run(t, "testdata/Parse.java", files...)), "\n")
	require.Len(t, lines, len(files))
	for i, c := range realFiles {
		assert.Equal(t, lines[i], describe(files[i]), c.name)
	}
}

func TestEncodingsGiveTheSameResult(t *testing.T) {
	t.Parallel()
	clean := strings.ReplaceAll(local, "DIR", "données")
	wide := []byte{0xff, 0xfe}
	for _, u := range utf16.Encode([]rune(strings.ReplaceAll(clean, "\n", "\r\n"))) {
		wide = append(wide, byte(u), byte(u>>8))
	}
	want := describe(writeCfg(t, clean, ""))
	require.Contains(t, want, "dir=données client=127.0.0.1:2181 tick=2000")
	for _, text := range []string{"\ufeff" + clean, string(wide), strings.ReplaceAll(clean, "\n", " \r\n\r\n")} {
		require.Equal(t, want, describe(writeCfg(t, text, "\ufeff1\r\n")))
	}
}

func TestFlagsOverrideTheServerLine(t *testing.T) {
	t.Parallel()
	cfg, _, err := zoocfg.Build([]zoocfg.Setting{
		{Key: "server.1", Value: "a:1:2;127.0.0.2:3", Where: "--server"}, {Key: "clientPort", Value: "0", Where: "--set"},
	})
	require.NoError(t, err)
	require.Equal(t, "127.0.0.2:0", cfg.Client)
	require.Equal(t, time.Duration(0), cfg.Tick, "without a file, the server's default applies")
}

// Any text gives settings or an error, and no message carries a control character.
func FuzzZooCfg(f *testing.F) {
	for _, c := range realFiles {
		f.Add(c.text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		settings, err := zoocfg.Parse("zoo.cfg", text)
		var messages []string
		if err == nil {
			// These keys would read files that the fuzzer names.
			settings = slices.DeleteFunc(settings, func(s zoocfg.Setting) bool {
				return strings.HasSuffix(s.Key, ".location") || strings.Contains(s.Key, "jaas") || strings.HasSuffix(s.Key, ".config")
			})
			_, messages, err = zoocfg.Build(append(settings, zoocfg.Setting{Key: "myid", Value: "1", Where: "--id"}))
		}
		if err != nil {
			messages = append(messages, err.Error())
		}
		for _, m := range messages {
			require.True(t, strings.HasPrefix(m, "zoo.cfg:"), m)
			require.False(t, strings.ContainsFunc(m, unicode.IsControl), "%q", m)
		}
	})
}
