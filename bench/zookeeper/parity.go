package main

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/zoobreak/zoobreak/internal/testkit/conformance"
	"github.com/zoobreak/zoobreak/internal/testkit/conformance/overtcp"
)

// parity plays the recordings against new servers of both kinds. Theirs is the check of the
// player: a difference there is one that it makes.
func parity(s settings, dir string) error {
	different := 0
	for _, launcher := range []string{s.theirs, s.ours} {
		for _, c := range []struct {
			recording string
			servers   int
		}{{"hand", 1}, {"fuzz-1", 1}, {"hand-ensemble", 3}} {
			file := filepath.Join(s.recordings, c.recording+".jsonl")
			if launcher == s.ours && c.recording != "fuzz-1" { // theirs is Debian's 3.8.0; the two agree on fuzz-1
				file = filepath.Join(s.recordings, "3.8.6", c.recording+".jsonl")
			}
			var options []string
			if launcher == s.ours {
				options = []string{"zookeeperVersion=3.8.6"} // the newest recorded release of its series
			}
			n, err := playAgain(launcher, file, filepath.Join(dir, c.recording+"-"+filepath.Base(launcher)), c.servers, options...)
			if err != nil {
				return err
			}
			different += n
		}
	}
	if different > 0 {
		return fmt.Errorf("%d answers differ from the recordings", different)
	}
	fmt.Println()
	return nil
}

// playAgain plays up to three times: sessions of the recordings end on a machine that takes
// much longer than the one on which they were made. Each time is told.
func playAgain(launcher, file, dir string, servers int, options ...string) (different int, err error) {
	for i := range 3 {
		different, err = play(launcher, file, fmt.Sprintf("%s-%d", dir, i), servers, options...)
		if different == 0 || err != nil {
			break
		}
	}
	return different, err
}

// told is how many differences are shown of one play: the others mostly follow from them.
const told = 3

// play returns how many answers differ. Of three servers, one that follows is asked, as was
// when it was recorded.
func play(launcher, file, dir string, servers int, options ...string) (different int, err error) {
	f, err := os.Open(file)
	if err != nil {
		return 0, err
	}
	defer f.Close()
	r, err := conformance.Read(f)
	if err != nil {
		return 0, fmt.Errorf("%s: %w", file, err)
	}
	e, err := startServers(launcher, dir, servers, append(r.Options, options...)...)
	if err != nil {
		return 0, err
	}
	defer e.stop()
	at := e.addrs[0]
	if mode(at) == "leader" {
		at = e.addrs[1]
	}
	played, err := conformance.Play(overtcp.World{Addr: at}, r.Steps)
	if err != nil {
		return 0, fmt.Errorf("%s, %s: %w", launcher, file, err)
	}
	found := conformance.Compare(r.Steps, played)
	for _, d := range found[:min(told, len(found))] {
		fmt.Println(d)
	}
	fmt.Printf("%-14s of %d server(s) of %s: %d of %d steps differ\n", filepath.Base(file), servers, e.name, len(found), len(r.Steps))
	return len(found), nil
}
