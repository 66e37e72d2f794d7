package sample

import (
	"os"
	"testing"
)

func TestPasses(t *testing.T) { t.Log("noise") }

func TestSkips(t *testing.T) {
	for _, name := range []string{"a", "b"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			t.Log("noise")
			t.Skip("it needs Redis\nand this is a detail")
		})
	}
}

func TestSkipsSilently(t *testing.T) { t.SkipNow() }

func TestFails(t *testing.T) { t.Error("wrong sum") }

func TestExits(t *testing.T) {
	t.Log("last words")
	os.Exit(3)
}
