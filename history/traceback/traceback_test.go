package traceback

import (
	"fmt"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

func TestARealPanicBeginsWhereItWasRaised(t *testing.T) {
	defer func() {
		message, stack := Parse(fmt.Sprintf("it panicked: %v\n%s", recover(), debug.Stack()))
		require.Equal(t, "it panicked: strings: negative Repeat count", message)
		require.Equal(t, "strings.Repeat", stack[0].Function)
		require.Equal(t, history.InStandard, stack[0].Origin)
		require.Equal(t, "traceback.TestARealPanicBeginsWhereItWasRaised", stack[1].Name())
		require.Equal(t, history.InTest, stack[1].Origin)
		require.Equal(t, "traceback_test.go", stack[1].File)
	}()
	t.Fatal(strings.Repeat("a", -len(t.Name())))
}

func TestOnlyTheFirstGoroutineCounts(t *testing.T) {
	message, stack := Parse(`panic: two
lines

goroutine 9 [running, synctest bubble 1]:
shop.(*Cart[...]).Add(0xc000010000, {0x1, 0x2})
	/my src/shop/cart.go:12 +0x1d
created by github.com/zoobreak/zoobreak/sim/guest.start in goroutine 1
	/src/sim/guest/process.go:5 +0x25

goroutine 1 [select]:
main.main()
	/src/main.go:3 +0x1
`)
	require.Equal(t, "panic: two\nlines", message)
	require.Equal(t, []history.Site{
		{Function: "shop.(*Cart[...]).Add", File: "shop/cart.go", Line: 12, Package: "shop"},
		{Function: module + "sim/guest.start", File: "guest/process.go", Line: 5, Package: module + "sim/guest", Origin: history.InSimulator},
	}, stack)

	message, stack = Parse("out of memory\n")
	require.Equal(t, "out of memory", message)
	require.Empty(t, stack)
}

func TestAPanicThatWasPassedOnHasTheStackOfItsOrigin(t *testing.T) {
	var passed string
	func() {
		defer func() {
			_, frames, _ := strings.Cut(string(debug.Stack()), "\n")
			passed = fmt.Sprintf("%v\n\n%s", recover(), frames)
		}()
		t.Log(strings.Repeat("a", -len(t.Name())))
	}()
	message, stack := Parse(passed + "\n" + string(debug.Stack()))
	require.Equal(t, "strings: negative Repeat count", message)
	require.Equal(t, "strings.Repeat", stack[0].Function)
}
