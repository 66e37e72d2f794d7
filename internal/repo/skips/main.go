package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
)

func main() {
	expect := flag.String("expect", "", "fail on a skip whose reason this `file` does not list")
	flag.Parse()
	if err := run(os.Stdout, *expect, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// run accepts every skip if expectFile is empty.
func run(out io.Writer, expectFile string, command []string) error {
	if len(command) == 0 {
		return errors.New("usage: skips [-expect FILE] COMMAND [ARG...]")
	}
	c := exec.Command(command[0], command[1:]...)
	c.Stderr = os.Stderr
	events, err := c.StdoutPipe()
	if err != nil {
		return err
	}
	if err := c.Start(); err != nil {
		return err
	}
	p := newPrinter(out)
	readErr := p.read(events)
	err = errors.Join(readErr, c.Wait())
	p.tally.print(out)
	if err != nil {
		err = fmt.Errorf("the tests failed: %w", err)
	}
	if expectFile == "" {
		return err
	}
	return errors.Join(err, p.tally.check(expectFile))
}
