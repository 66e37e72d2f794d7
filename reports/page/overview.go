package page

import (
	_ "embed"
	"encoding/base64"
	"html/template"
	"io"

	"github.com/zoobreak/zoobreak/reports"
)

//go:embed overview.html
var overviewLayout string

// Plots are the pictures of a campaign, as package plots draws them. They become markup, so they must never come from a file.
type Plots struct {
	SVG  map[string][]byte // svg elements, by name
	Font []byte            // of their texts
}

// huntPage is what the template of a campaign shows.
type huntPage struct {
	*reports.Campaign
	Policy string
	Style  template.CSS
	Plots  map[string]template.HTML
}

// Overview writes the report of a campaign, which leads to those of its findings. It has no script.
func Overview(w io.Writer, c *reports.Campaign, p Plots) error {
	css := style
	if p.Font != nil {
		css += `@font-face { font-family: "Liberation Sans"; src: url(data:font/ttf;base64,` + base64.StdEncoding.EncodeToString(p.Font) + "); }\n"
	}
	h := huntPage{Campaign: c, Style: template.CSS(css), Plots: map[string]template.HTML{}}
	h.Policy = "default-src 'none'; font-src data:; style-src-attr 'unsafe-inline'; style-src '" + fingerprint(css) + "'"
	for name, svg := range p.SVG { //tidy:order-free each has its own place
		h.Plots[name] = template.HTML(svg)
	}
	return parse("overview", overviewLayout).Execute(w, h)
}
