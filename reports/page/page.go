package page

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"html/template"
	"io"
	"strings"

	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/correct"
)

var (
	//go:embed page.html
	layout string
	//go:embed page.css
	style string
	//go:embed page.js
	script string
	//go:embed table.html
	tableLayout string
)

// parse makes a template that can show a reports.Table. It is not called at initialization, because most processes write no page.
func parse(name, text string) *template.Template {
	return template.Must(template.New(name).Funcs(template.FuncMap{"say": view{}.Say, "hasPrefix": strings.HasPrefix, "checks": correct.Purpose}).Parse(tableLayout + text))
}

// Write writes the finding as a page. The same finding gives the same bytes.
func Write(w io.Writer, f reports.Finding) error {
	v := look(f)
	v.Style, v.Script = template.CSS(style), template.JS(script)
	v.Policy = "default-src 'none'; img-src data:; style-src '" + fingerprint(style) + "'; script-src '" + fingerprint(script) + "'"
	return parse("page", layout).Execute(w, v)
}

// Style is how all pages look.
func Style() string { return style }

// fingerprint names the only style and the only script that the page lets run: whatever a history
// has in it, nothing else does.
func fingerprint(source string) string {
	sum := sha256.Sum256([]byte(source))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}
