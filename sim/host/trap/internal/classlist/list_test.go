package classlist

import (
	"archive/zip"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// classThatUses returns the beginning of a class file that names one class.
func classThatUses(name string) []byte {
	return append([]byte{0xca, 0xfe, 0xba, 0xbe, 0, 0, 0, 52, 0, 3, tagClass, 0, 2, tagText, 0, byte(len(name))}, name...)
}

// jarOf writes a jar in which each class names one other.
func jarOf(t *testing.T, uses map[string]string) string {
	jar, err := os.Create(filepath.Join(t.TempDir(), "a.jar"))
	require.NoError(t, err)
	defer jar.Close()
	w := zip.NewWriter(jar)
	for name, used := range uses {
		f, err := w.Create(name + ".class")
		require.NoError(t, err)
		_, err = f.Write(classThatUses(used))
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	return jar.Name()
}

func TestOfSpringBootOnlyTheUsualAndTheReachedClassesAreListed(t *testing.T) {
	const spring = "org/springframework/"
	jars := []string{jarOf(t, map[string]string{
		spring + "boot/SpringApplication": spring + "core/Rare", spring + "core/Rare": "",
		spring + "web/Filter": spring + "core/Reached", spring + "core/Reached": "optional/Absent",
	})}
	list := strings.Fields(string(OfSpringBoot(JDK{Version: 11}, jars)))
	require.Subset(t, list, []string{spring + "boot/SpringApplication", spring + "web/Filter", spring + "core/Reached", "sun/nio/ch/SocketChannelImpl"})
	for _, name := range []string{spring + "core/Rare", "optional/Absent", spring + "core/Ordered"} {
		require.NotContains(t, list, name)
	}
	require.Subset(t, strings.Fields(string(Of(JDK{Version: 11}, jars))), []string{spring + "core/Rare", "optional/Absent"}, "as stored plans need")
}

func TestAListHasTheBulkyClassesThatOtherLibrariesReach(t *testing.T) {
	jar := jarOf(t, map[string]string{
		"shop/Cart": "io/netty/Near", "io/netty/Near": "io/netty/Far", "org/apache/zookeeper/Client": "io/netty/Unused", "io/netty/Unused": "", "shop/a b": "",
	})
	list := string(Of(JDK{11, []byte("# a comment\njava/lang/Object id: 0\n")}, []string{jar, "missing.jar"}))
	require.Subset(t, strings.Split(list, "\n"), []string{"java/lang/Object", "sun/nio/ch/SocketChannelImpl", "shop/Cart", "io/netty/Far", "org/apache/zookeeper/Client"})
	require.NotRegexp(t, `Unused|[ @#]`, list)
	require.Contains(t, string(Of(JDK{Version: 17}, nil)), "\n@lambda-proxy java/")
}

func TestADamagedClassNamesNoMoreThanAWholeOne(t *testing.T) {
	whole := classThatUses("a/B")
	for i := range whole {
		require.LessOrEqual(t, len(parse(whole[:i]).uses), 1)
		damaged := classThatUses("a/B")
		damaged[i] = 0xff
		require.Empty(t, parse(damaged).lambdas)
	}
}

func TestASubroutineIsToldFromAnOperand(t *testing.T) {
	code := func(b ...byte) []byte { return append([]byte{0, 1, 0, 2, 0, 0, 0, byte(len(b))}, b...) }
	require.True(t, callsSubroutine(code(0xa8, 0, 4, 0xb1, 0x4c, 0xa9, 1)), "jsr, return, astore_1, ret")
	require.False(t, callsSubroutine(code(0x10, 0xa8, 0x10, 0xa9, 0xb1)), "bipush, bipush, return")
	require.False(t, callsSubroutine(nil))
}
