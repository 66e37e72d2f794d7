package main_test

import (
	"os/exec"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/browser"
)

// Somebody breaks a lock by clicking, and reads what has happened.
func TestPlayInABrowser(t *testing.T) {
	t.Parallel()
	long(t)
	program := browser.Find()
	if program == "" {
		t.Skip("there is no Chromium on this machine")
	}
	c := exec.Command(binary, "play", "naive-b13", "--ui")
	c.Dir = t.TempDir()
	s := begin(t, c)
	p, err := browser.Open(program)
	require.NoError(t, err)
	defer p.Close()
	require.NoError(t, p.Go(s.connect))
	await := func(condition string) {
		t.Helper()
		require.NoError(t, p.Ask(`new Promise(done => {
			const look = () => (`+condition+`) && done(true);
			new MutationObserver(look).observe(document, { childList: true, subtree: true, attributes: true });
			look();
		})`, nil), condition)
	}
	click := func(selector string) {
		t.Helper()
		require.NoError(t, p.Ask(`document.querySelector('`+selector+`').click()`, nil))
	}
	await(`document.getElementById("rows").textContent.includes("from client B: connect")`)
	require.NoError(t, p.Ask(`document.getElementById("line").value = "wait 46ms"; document.getElementById("form").requestSubmit()`, nil))
	await(`document.getElementById("rows").textContent.includes("believes that it holds /lock")`)
	require.NoError(t, p.Review(*pictures, "play"))
	require.NoError(t, p.Ask(`document.getElementById("time").value = "6s"`, nil))
	click(`[data-for="pause"]`)
	await(`document.getElementById("rows").textContent.includes("for 6s pause client A")`)
	click(`[data-do="end"]`)
	await(`document.getElementById("ending").textContent.includes("VIOLATION, with 1 fault")`)
	var report string
	require.NoError(t, p.Ask(`document.getElementById("link").href`, &report))
	require.NoError(t, p.Go(report))
	var title string
	require.NoError(t, p.Ask(`document.title`, &title))
	require.Contains(t, title, "update lost")
	require.Empty(t, p.Complaints)
	require.Zero(t, s.end(syscall.SIGTERM))
}
