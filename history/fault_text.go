package history

import "fmt"

// String is the fault's clause, with clients named as in reports: "at 2s for 6s cut client A".
func (f *Fault) String() string {
	s := "at " + f.At.String()
	if f.On != "" {
		s += " on " + f.On
		if f.Request != "" {
			s += " [" + f.Request + "]"
		}
		if f.Of.Kind != "" {
			s += " of " + f.Of.String()
		}
		s += fmt.Sprint(" ", f.Nth)
	}
	if f.For != 0 {
		s += " for " + f.For.String()
	}
	return s + " " + f.Short()
}

// Short is String without the trigger and the times: "cut client A".
func (f *Fault) Short() string {
	s := f.Kind + " " + f.Who.String()
	if f.Who.Kind == "link" {
		arrow := " - "
		if f.OneWay {
			arrow = " > "
		}
		s += " " + f.From.String() + arrow + f.To.String()
	}
	for _, p := range f.Params() {
		s += " " + p.Word + " " + p.Value
	}
	return s
}

// Param is a parameter of a fault as its clause shows it, such as "by" and "50ms".
type Param struct{ Word, Value string }

// Params returns the parameters that are set.
func (f *Fault) Params() (all []Param) {
	add := func(set bool, word, format string, value any) {
		if set {
			all = append(all, Param{word, fmt.Sprintf(format, value)})
		}
	}
	add(f.Extra != 0, "by", "%v", f.Extra)
	add(f.Shift != 0, "by", "%v", f.Shift)
	add(f.Percent != 0, "to", "%d%%", f.Percent)
	add(f.Bandwidth != 0, "to", "%dB/s", f.Bandwidth)
	add(f.Stage != "", "stage", "%s", f.Stage)
	add(f.Side != "", "side", "%s", f.Side)
	return all
}

// Named returns the servers and clients that the fault selects by number. A nil Fault selects none.
func (f *Fault) Named() (all []Target) {
	if f == nil {
		return nil
	}
	for _, t := range []Target{f.Who, f.From, f.To} {
		if t.Index != 0 {
			all = append(all, t)
		}
	}
	return all
}

// String names the target as reports do: "server 2", "client A", "leader".
func (t Target) String() string {
	switch {
	case t.Index == 0:
		return t.Kind
	case t.Kind == "client":
		return ClientName(t.Index)
	}
	return fmt.Sprint(t.Kind, " ", t.Index)
}
