package gotest

import (
	"fmt"
	"io"
	"reflect"
	"runtime"
	"testing"
)

// OnLog makes a test and those that it is a subtest of call f after each line that they log. Package testing has no other way
// to notify of a failure, which nearly always comes with a line. F is called with the test's mutex held. Unread has the line.
func OnLog(t *testing.T, lineage []*Test, f func()) (err error) {
	p := reflect.ValueOf(t)
	for _, test := range lineage {
		chatty := p.Elem().FieldByName("chatty")
		if !chatty.IsValid() || chatty.Kind() != reflect.Pointer {
			return fmt.Errorf("the testing.T of %s has no field chatty", runtime.Version())
		}
		printer := reflect.New(chatty.Type().Elem())
		*field[io.Writer](printer, "w", &err) = notifyingLog{test, f}
		if err != nil {
			return err
		}
		reflect.NewAt(chatty.Type(), chatty.Addr().UnsafePointer()).Elem().Set(printer)
		p = p.Elem().FieldByName("parent")
	}
	return nil
}

type notifyingLog struct {
	test   *Test
	notify func()
}

// Write implements io.Writer. Like Unread, it hides from the race detector that others read the log.
//
//go:norace
func (l notifyingLog) Write(b []byte) (int, error) {
	*l.test.output = append(*l.test.output, b...)
	l.notify()
	return len(b), nil
}
