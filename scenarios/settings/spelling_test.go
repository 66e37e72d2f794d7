package settings

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAnInvalidValueIsAnErrorFromEverySource(t *testing.T) {
	for text, want := range map[string]string{
		"with=kills,thorugh":       "did you mean thorough?",
		"with=data_loss":           "did you mean data-loss?",
		"without=expir":            "did you mean expire?",
		"checks=alll":              "did you mean all?",
		"thorough=ture":            "did you mean true?",
		"strict=3":                 "it must be 0, 1 or 2",
		"strategy=swarm,dens":      "did you mean dense?",
		"strategy=dense,portfolio": "portfolio cannot be combined",
		"duration=60":              "a time with a unit",
		"workers=auto":             "a number, at least 1",
	} {
		for _, from := range []FrontEnd{Command, GoTest, JUnit} {
			for source := File; source <= Flag; source++ {
				wrong := entry(source, text)
				row, _ := Find(wrong.Name)
				overriding := entry(Flag, row.Name+"="+row.Sample())
				_, err := Request{From: from}.With(0, wrong, overriding).Resolve(Settings{})
				assert.ErrorContains(t, err, want, "%s from source %d", text, source)
			}
		}
	}
}

func TestANameThatIsCloseToASettingIsAnError(t *testing.T) {
	for wrong, meant := range map[string]string{
		variablePrefix + "DURATON": "DURATION", variablePrefix + "WIHT": "WITH", variablePrefix + "KILLS": "WITH=kills",
		variablePrefix + "SERVERS": "ENSEMBLE", "ZOOBRAEK_STRICT": "STRICT", "ZOO_BREAK_NO_FAULTS": "NO_FAULTS", "zoobreak_with": "WITH",
	} {
		_, err := Request{Entries: FromVariables([]string{wrong + "=1"})}.Resolve(Settings{})
		assert.EqualError(t, err, wrong+": there is no such setting; did you mean "+variablePrefix+meant+"?")
		assert.Empty(t, FromVariables([]string{wrong + "=", wrong + "= "}))
	}
	_, err := Request{}.With(Everything, entry(Option, "timeLimit=1m")).Resolve(Settings{})
	assert.ErrorContains(t, err, "did you mean time-limit?")

	assert.Empty(t, resolve(t, Everything, entry(Option, "version=1.2")).Warnings, "a property of the build")
	assert.Empty(t, FromVariables([]string{"ZOOBREAK_VERSION=1", "ZOOKEEPER_ENSEMBLE=a:2181", "WORKERS=auto"}))
	ofGoTests := resolve(t, Everything, FromVariables([]string{"ZOOBREAK_SEED=7"})...)
	assert.Contains(t, ofGoTests.Warnings[0].Message, "it goes with a Go test")
}

func TestTyposHaveEachKindOfEdit(t *testing.T) {
	all := Typos()
	for _, name := range []string{"WITHH", "WWITH", "WTH", "WIT", "WIHT", "WITJ", "NOFAULTS", "KILLS", "FAULTS"} {
		assert.True(t, slices.Contains(all, variablePrefix+name), name)
	}
}

// A new variable or setting that is close to an existing one would fail every hunt that inherits it.
func TestNoVariableOfTheProjectLooksMisspelled(t *testing.T) {
	const root = "../.."
	variable, seen := regexp.MustCompile(variablePrefix+`[A-Z_]+`), map[string]string{}
	require.NoError(t, filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() || !slices.Contains([]string{".go", ".java", ".py", ".sh", ".yml"}, filepath.Ext(path)) ||
			strings.HasSuffix(path, "settings_test.go") { // those misspell on purpose
			return err
		}
		text, err := os.ReadFile(path)
		for _, name := range variable.FindAllString(string(text), -1) {
			seen[name] = path
		}
		return err
	}))
	require.Contains(t, seen, "ZOOBREAK_WORKER")
	for name, path := range seen {
		assert.NoError(t, new(Resolved).checkNames(FromVariables([]string{name + "=1"})), path)
	}
}

func TestCaseAndSpacesMatterOnlyInPatternsAndPackages(t *testing.T) {
	x := resolve(t, Everything, FromVariables([]string{
		"ZOOBREAK_WITH= Thorough , DISK-damage ", "ZOOBREAK_WITHOUT=Expire", "ZOOBREAK_CHECKS= ALL", "ZOOBREAK_STRICT=2\n",
		"ZOOBREAK_STRATEGY=Dense, Swarm", "ZOOBREAK_SEEDS= 50 ", "ZOOBREAK_SETTLE=3s ", "ZOOBREAK_COVER=Yes", "ZOOBREAK_VERBOSE= ",
		"ZOOBREAK_PACKAGES=io.Seata", "ZOOBREAK_ACCEPT=Paid  Twice ", "ZOOBREAK_EXPECT= ME-effect",
	})...)
	assert.Equal(t, map[string]string{
		"with": "disk-damage,thorough", "without": "expire", "checks": "all", "strict": "2", "strategy": "dense,swarm", "seeds": "1..50",
		"settle": "3s", "cover": "true", "packages": "io.Seata", "accept": "Paid  Twice ", "expect": " ME-effect",
	}, x.Texts())
	assert.Equal(t, "disk-damage", x.Stored()["with"])
}

func TestOneVariableAcceptsSeveralPatterns(t *testing.T) {
	for text, want := range map[string][]string{
		"HERD,go-zookeeper/slow-handshake":       {"HERD", "go-zookeeper/slow-handshake"},
		"ME-belief [limitation], HERD":           {"ME-belief [limitation]", "HERD"},
		"always: paid, sent; in a.py":            {"always: paid, sent; in a.py"},
		"orders are paid, once":                  {"orders are paid, once"},
		"[db] rows are kept":                     {"[db] rows are kept"},
		`["always: paid, sent", "read,write"]`:   {"always: paid, sent", "read,write"},
		"\n  always: paid, sent\r\n  HERD, U7\n": {"always: paid, sent", "HERD", "U7"},
	} {
		assert.Equal(t, want, resolve(t, Everything, entry(Variable, "accept="+text)).Accept)
		assert.Equal(t, []string{text}, resolve(t, Everything, entry(Test, "accept="+text)).Accept)
	}
	_, err := Request{}.With(Everything, entry(Option, `accept=["a", "b"`)).Resolve(Settings{})
	assert.ErrorContains(t, err, "a JSON list")
}

func TestACustomFaultOfOtherTestsIsOnlyAWarning(t *testing.T) {
	const has = Everything &^ Registered
	x := resolve(t, has, entry(Variable, "without=Rack.flap,expire"))
	assert.Equal(t, []string{"expire"}, x.Without)
	assert.Contains(t, x.Warnings[0].Message, "without=Rack.flap is ignored")
	_, err := Request{}.With(has, entry(Test, "without=rack.flap")).Resolve(Settings{})
	assert.ErrorContains(t, err, "goes with a Go test that registers")
}
