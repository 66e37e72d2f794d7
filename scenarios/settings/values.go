package settings

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// value reads and prints one field of Settings. The zero value prints as "".
type value interface {
	fmt.Stringer
	set(text string) error
	form() string
}

// list is a value to which set adds one element.
type list interface{ split(text string) []string }

// ordered is a value that can be larger than another.
type ordered interface{ size() int64 }

// mustBe is an error that does not repeat the value.
type mustBe string

func (m mustBe) Error() string { return "it must be " + string(m) }

type toggle struct{ to *bool }

func (toggle) form() string { return "" }

func (v toggle) set(text string) error {
	switch text {
	case "1", "t", "true", "yes", "on":
		*v.to = true
	case "0", "f", "false", "no", "off":
		*v.to = false
	default:
		return mustBe("1 or 0, or true or false" + suggestion(text, switchWords))
	}
	return nil
}

// switchWords has no digits, to which every other digit would be close.
var switchWords = []string{"true", "false", "yes", "no", "on", "off"}

// ParseSwitch reads the value of a switch that is no setting, as a setting would.
func ParseSwitch(text string) (on bool, err error) {
	if err := (toggle{&on}).set(Keyword(text)); err != nil {
		return false, fmt.Errorf("%q is invalid; %w", text, err)
	}
	return on, nil
}

// Keyword returns the canonical spelling of a keyword.
func Keyword(text string) string { return strings.ToLower(strings.TrimSpace(text)) }

func (v toggle) String() string { return unlessZero(*v.to) }

func (v toggle) size() int64 {
	if *v.to {
		return 1
	}
	return 0
}

func unlessZero[T comparable](x T) string {
	var zero T
	if x == zero {
		return ""
	}
	return fmt.Sprint(x)
}

// choice is a toggle whose two states have names.
type choice struct {
	toggle
	on, off string
}

func (v choice) form() string { return v.on + "|" + v.off }

func (v choice) set(text string) error {
	if text != v.on && text != v.off {
		return mustBe(v.on + " or " + v.off + suggestion(text, []string{v.on, v.off}))
	}
	*v.to = text == v.on
	return nil
}

func (v choice) String() string {
	if *v.to {
		return v.on
	}
	return ""
}

// strictness is a switch that also takes 2. That judges as true does, and makes a plan of engine 13 wait as when it was saved.
type strictness struct {
	toggle
	waits *bool
}

func (v strictness) set(text string) error {
	*v.waits = text == "2"
	if *v.waits {
		text = "true"
	}
	if v.toggle.set(text) != nil {
		return mustBe("0, 1 or 2, or true or false" + suggestion(text, switchWords))
	}
	return nil
}

func (v strictness) String() string {
	if *v.waits {
		return "2"
	}
	return v.toggle.String()
}

// span is a time. If most is 0, it has no upper limit.
type span struct {
	to          *time.Duration
	least, most time.Duration
}

func (span) form() string     { return "time" }
func (v span) String() string { return unlessZero(*v.to) }
func (v span) size() int64    { return int64(*v.to) }

func (v span) set(text string) error {
	d, err := time.ParseDuration(text)
	switch {
	case err != nil:
		return mustBe("a time with a unit, such as 30s")
	case d < v.least && d <= 0:
		return mustBe("positive")
	case d < v.least:
		return mustBe(fmt.Sprint("at least ", v.least))
	case d > v.most && v.most != 0:
		return mustBe(fmt.Sprint("at most ", v.most))
	}
	*v.to = d
	return nil
}

// number is a whole number. If most is 0, it has no upper limit.
type number struct {
	to          *int
	least, most int
}

func (number) form() string     { return "number" }
func (v number) String() string { return unlessZero(*v.to) }
func (v number) size() int64    { return int64(*v.to) }

func (v number) set(text string) error {
	n, err := strconv.Atoi(text)
	if literal, other := strconv.ParseInt(text, 0, 0); err != nil { // such as 1_000
		n, err = int(literal), other
	}
	switch invalid := err != nil || n < v.least; {
	case v.most != 0 && (invalid || n > v.most):
		return mustBe(fmt.Sprintf("%d to %d", v.least, v.most))
	case invalid:
		return mustBe(fmt.Sprintf("a number, at least %d", v.least))
	}
	*v.to = n
	return nil
}

// count is a number for which 0 is not the default.
type count struct{ to **int }

func (count) form() string { return "number" }

func (v count) set(text string) error {
	*v.to = new(int)
	return number{to: *v.to}.set(text)
}

func (v count) String() string {
	if *v.to == nil {
		return ""
	}
	return strconv.Itoa(**v.to)
}

type text struct {
	to   *string
	what string
}

func (v text) form() string   { return v.what }
func (v text) String() string { return *v.to }

func (v text) set(text string) error {
	*v.to = text
	return nil
}

// NoSeeds is the value of Settings.Seeds with which only saved plans run.
const NoSeeds = "0"

// seeds turns a count into a range. The hunt parses the other forms, with scenarios.ParseSeeds.
type seeds struct{ text }

func (v seeds) set(text string) error {
	switch n, err := strconv.ParseUint(text, 10, 64); {
	case text == "":
		return mustBe("a count, or a range such as 1..1000")
	case err != nil:
		*v.to = text
	case n == 0:
		*v.to = NoSeeds
	default:
		*v.to = fmt.Sprint("1..", n)
	}
	return nil
}

func needsOfSeeds(text string) Needs { return Regression.If(text == NoSeeds) }

// names is a set that is written with commas.
type names struct {
	to    *[]string
	check func(name string) error
	fold  func(name string) string // to its canonical spelling; nil if letter case matters
}

func (names) form() string     { return "names" }
func (v names) String() string { return strings.Join(sorting.Sorted(slices.Values(*v.to)), ",") }

func (v names) split(text string) []string {
	all := words(text)
	for i := 0; v.fold != nil && i < len(all); i++ {
		all[i] = v.fold(all[i])
	}
	return all
}

func words(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' || unicode.IsSpace(r) })
}

func (v names) set(name string) error {
	add(v.to, name)
	return v.check(name)
}

// add leaves copies of the list as they are.
func add(to *[]string, element string) {
	if !slices.Contains(*to, element) {
		*to = append(slices.Clip(*to), element)
	}
}

// foldKind leaves the name of a custom fault, which has a dot, as its author wrote it.
func foldKind(name string) string {
	if strings.Contains(name, ".") {
		return name
	}
	return strings.ToLower(name)
}

// checkKind admits a custom fault that this program does not know: the tests of another package may register it.
func checkKind(name string) error {
	if _, known := fault.Describe(fault.Kind(name)); known || fault.Kind(name).Foreign() || ModeOf(name).canBeOmitted() {
		return nil
	}
	var all []string
	for _, info := range fault.Kinds() {
		all = append(all, string(info.Kind))
	}
	return fmt.Errorf("no fault is called %q; see: zoobreak list faults%s", name, suggestion(name, all))
}

// needsOfKind lets every scenario omit a default mode, since one that lacks it already does what is asked.
func needsOfKind(name string) Needs {
	return OwnTest.If(name != "" && !ModeOf(name).canBeOmitted()) | Registered.If(fault.Kind(name).Foreign())
}

var packageName = regexp.MustCompile(`^[\pL\pN_$]+(\.[\pL\pN_$]+)*$`)

func checkPackage(name string) error {
	if !packageName.MatchString(name) {
		return fmt.Errorf("%q is no name of a package, such as io.seata or kazoo.recipe", name)
	}
	return nil
}

// strategies names one strategy of package search, or a mixture.
type strategies struct{ text }

// Strategies are the names that the setting strategy takes.
var Strategies = []string{"portfolio", "swarm", "uniform", "priorities", "dense", "aftershocks", "crashes", "branches", "guided"}

func (v strategies) set(text string) error {
	all := words(text)
	for i, name := range all {
		switch {
		case !slices.Contains(Strategies, name):
			return fmt.Errorf("no strategy is called %q; there are %s%s", name, strings.Join(Strategies, ", "), suggestion(name, Strategies))
		case name == "portfolio" && len(all) > 1 || slices.Contains(all[:i], name):
			return fmt.Errorf("%s cannot be combined with others, or is named twice", name)
		}
	}
	return v.text.set(text)
}
