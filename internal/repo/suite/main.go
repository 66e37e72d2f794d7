package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
)

func main() {
	if err := run(os.Stdout, os.Getenv("EXPECTED_SKIPS"), os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// run accepts every skip if expectFile is empty.
func run(out io.Writer, expectFile string, args []string) error {
	module, err := mainModule()
	if err != nil {
		return err
	}
	c := exec.Command("go", append([]string{"test", "-json"}, args...)...)
	c.Stderr = os.Stderr
	events, err := c.StdoutPipe()
	if err != nil {
		return err
	}
	if err := c.Start(); err != nil {
		return err
	}
	p := newPrinter(out)
	stop := p.meter.watch(c.Process.Pid, module)
	err = p.read(events)
	stop()
	err = errors.Join(err, c.Wait())
	p.meter.print(out, module, c.ProcessState.UserTime()+c.ProcessState.SystemTime())
	p.tally.print(out)
	if err != nil {
		err = fmt.Errorf("the tests failed: %w", err)
	} else if p.tally.passed == 0 {
		err = errors.New("no test has passed")
	}
	if expectFile == "" {
		return err
	}
	return errors.Join(err, p.tally.check(expectFile))
}
