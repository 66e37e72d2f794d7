package plots

import (
	"bytes"
	"fmt"
	"html"
	"regexp"
	"strconv"
	"strings"

	"gonum.org/v1/plot/font"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// svgText matches a text as package vgsvg writes it, with its place, style, size and content.
var svgText = regexp.MustCompile(`<text x="([^"]*)" y="([^"]*)" transform="scale\(1, -1\)"\s*style="[^"]*font-size:([\d.]+)px;?([^"]*)">([^<]*)</text>`)

// em is the size at which outlines are stored.
const em = 512

// outlineTexts draws the texts of an SVG with the outlines of their letters, each stored once. Converters ignore an
// embedded font, and in a wider one a legend overlaps and a caption is cut. Each text also stays, invisibly, to be searched and copied.
func outlineTexts(svg []byte) []byte {
	face := font.DefaultCache.Lookup(textStyle(em).Font, em)
	outlines := map[rune]string{}
	svg = svgText.ReplaceAllFunc(svg, func(element []byte) []byte {
		m := svgText.FindStringSubmatch(string(element))
		x, y, color, text := m[1], m[2], m[4], m[5]
		size, _ := strconv.ParseFloat(m[3], 64)
		letters, ok := placeLetters(face, html.UnescapeString(text), outlines)
		if !ok {
			return element // the viewer may have a font for it
		}
		const group = `<g transform="scale(1,-1) translate(%s,%s) scale(%.5f)" style="%s">%s` +
			`<text font-family="Liberation Sans,Arial" font-size="%d" fill-opacity="0">%s</text></g>`
		return fmt.Appendf(nil, group, x, y, size/em, color, letters, em, text)
	})
	defs := []byte("<defs>\n")
	for _, r := range sorting.Keys(outlines) {
		defs = fmt.Appendf(defs, "<path id=\"g%x\" d=\"%s\"/>\n", r, outlines[r])
	}
	return bytes.Replace(svg, []byte("</svg>"), append(defs, "</defs>\n</svg>"...), 1)
}

// placeLetters returns the elements that draw a text, and adds their outlines. It reports false if the font lacks a letter.
func placeLetters(face font.Face, text string, outlines map[rune]string) (string, bool) {
	var b strings.Builder
	right, previous := 0.0, ""
	for _, r := range text {
		right += (face.Width(previous+string(r)) - face.Width(previous)).Points() // with kerning
		if previous = string(r); r == ' ' {
			continue
		}
		if _, known := outlines[r]; !known {
			outlines[r] = outlineOf(face, r)
		}
		if outlines[r] == "" {
			return "", false
		}
		fmt.Fprintf(&b, `<use href="#g%x" x="%.0f"/>`, r, right-face.Width(previous).Points())
	}
	return b.String(), true
}

func outlineOf(face font.Face, r rune) string {
	index, err := face.Face.GlyphIndex(nil, r)
	if err != nil || index == 0 {
		return ""
	}
	segments, err := face.Face.LoadGlyph(nil, index, em<<6, nil)
	if err != nil {
		return ""
	}
	var b strings.Builder
	for _, s := range segments {
		b.WriteByte("MLQC"[s.Op]) // a move, a line, and curves of two and three points
		for _, p := range s.Args[:max(1, s.Op)] {
			fmt.Fprintf(&b, "%d %d ", p.X.Round(), p.Y.Round())
		}
	}
	return b.String()
}
