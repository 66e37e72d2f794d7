package plots

import (
	"bytes"
	"fmt"
	"image/color"
	"image/png"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/vgimg"
	"gonum.org/v1/plot/vg/vgsvg"
)

// Format is a kind of picture. Equal graphs give equal bytes in each.
type Format string

// The formats.
const (
	SVG Format = "svg"
	PNG Format = "png"
	// Inline is an svg element for a page, which has Font once for all its plots: it is half a megabyte.
	Inline Format = "inline"
)

// Font returns the typeface of all plots, Liberation Sans, as TrueType.
func Font() ([]byte, error) {
	var b bytes.Buffer
	_, err := font.DefaultCache.Lookup(textStyle(9).Font, 9).Face.WriteSourceTo(nil, &b)
	return b.Bytes(), err
}

func (f Format) canvas(w, h vg.Length) vg.CanvasWriterTo {
	if f == SVG || f == Inline {
		return vgsvg.NewWith(vgsvg.UseWH(w, h))
	}
	return vgimg.PngCanvas{Canvas: vgimg.NewWith(vgimg.UseWH(w, h), vgimg.UseDPI(pngDPI))}
}

// encode uses the fastest level for PNG. At the default level, compressing is the largest cost of saving a finding.
func encode(b *bytes.Buffer, canvas vg.CanvasWriterTo) error {
	if raster, ok := canvas.(vgimg.PngCanvas); ok {
		encoder := png.Encoder{CompressionLevel: png.BestSpeed}
		return encoder.Encode(b, raster.Image())
	}
	_, err := canvas.WriteTo(b)
	return err
}

func (f Format) paint(w, h vg.Length, on func(draw.Canvas)) ([]byte, error) {
	canvas := f.canvas(w, h)
	area := draw.New(canvas)
	if f != PNG { // or a legend would be black on whatever the viewer has behind it
		geometry{area: area}.box(color.White, 0, w, 0, h)
	}
	on(area)
	var b bytes.Buffer
	if err := encode(&b, canvas); err != nil {
		return nil, fmt.Errorf("plots: %s: %w", f, err)
	}
	switch f {
	case SVG:
		return outlineTexts(b.Bytes()), nil
	case Inline:
		b.Next(bytes.Index(b.Bytes(), []byte("<svg")))
	}
	return b.Bytes(), nil
}
