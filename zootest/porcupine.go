package zootest

import (
	"errors"

	"github.com/anishathalye/porcupine"

	"github.com/zoobreak/zoobreak/checkers/usermodel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/gojson"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Linearizable checks each run against a Porcupine model. The model gets the calls that programs made through [Record] with
// an input of type I, and their outputs of type O. A failure names the first call that no order explains, and its report
// has Porcupine's drawing.
//
// A call that returned an error, or never returned, may take effect at any later time. Step gets nil as its output, and should
// return true and the state after the call. If it does not, the outputs of other calls are tried; a run that those do
// not settle is undecided.
//
// I and O may have unexported fields, but no interface, function or channel.
func Linearizable[I, O any](model porcupine.Model) Option {
	return func(h *goTest) {
		h.t.Helper()
		c, err := usermodel.New[I, O](model)
		if err != nil {
			h.t.Fatalf("zootest: Linearizable: %v", err)
		}
		Judge(c)(h)
		h.models = append(h.models, typesOf[I, O]())
	}
}

// Record runs call, records it for [Linearizable], and returns its results. Several goroutines may use it at once.
// The test fails unless it has a Linearizable with the same I and O, or another checker of its own.
//
// An error means that the outcome is unknown, unless it wraps [ErrAborted]: then the call certainly had no effect.
// Return an answer that the model should check, such as "not found", as a part of the output.
func Record[I, O any](p *Process, input I, call func() (O, error)) (O, error) {
	admitRecord(typesOf[I, O]())
	end := p.Invoke(history.Op{Name: gojson.Name[I](), Args: recordedValue(input), Process: record.AnyProcess})
	output, err := call()
	switch {
	case err == nil:
		end(history.OK, recordedValue(output), nil)
	case errors.Is(err, ErrAborted):
		end(history.Fail, "", err)
	default:
		end(history.Unknown, "", err)
	}
	return output, err
}

func recordedValue[T any](value T) history.JSON {
	text, err := gojson.Encode(value)
	if err != nil {
		panic("zootest: Record: " + err.Error())
	}
	return history.JSON(text)
}
