package codeimage

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"strconv"

	"github.com/boombuler/barcode"
	"github.com/boombuler/barcode/code128"
	"github.com/boombuler/barcode/qr"
)

// Quiet zones in modules (ISO/IEC 18004 and 15417).
const (
	qrMargin      = 4
	barcodeMargin = 10
)

// Pixels per module.
const (
	qrPixels      = 8
	barcodePixels = 3
	// barcodeHeight is in modules: high enough for a scanner in a moving hand.
	barcodeHeight = 50
	// barcodeRunesMax is the longest text that scanners read in one line.
	barcodeRunesMax = 80
)

// Image is a drawn code.
type Image struct {
	code   barcode.Barcode
	rows   int // of the drawing; a barcode has one that is repeated
	margin int
	pixels int // of a module
}

// QR draws a QR code that survives 15 % of damage.
func QR(text string) (*Image, error) {
	code, err := qr.Encode(text, qr.M, qr.Auto)
	if err != nil {
		if code, err = qr.Encode(text, qr.M, qr.Unicode); err != nil {
			return nil, fmt.Errorf("QR code: %w", err)
		}
	}
	return &Image{code: code, rows: code.Bounds().Dy(), margin: qrMargin, pixels: qrPixels}, nil
}

// HasBarcode reports whether text has 1 to 80 printable ASCII characters.
func HasBarcode(text string) bool {
	for i := range len(text) {
		if text[i] < ' ' || text[i] > '~' {
			return false
		}
	}
	return text != "" && len(text) <= barcodeRunesMax
}

// Barcode encodes text as Code 128. The text must satisfy HasBarcode.
func Barcode(text string) (*Image, error) {
	code, err := code128.Encode(text)
	if err != nil {
		return nil, fmt.Errorf("barcode: %w", err)
	}
	return &Image{code: code, rows: barcodeHeight, margin: barcodeMargin, pixels: barcodePixels}, nil
}

// size is in modules, margins included.
func (m *Image) size() (width, height int) {
	return m.code.Bounds().Dx() + 2*m.margin, m.rows + 2*m.margin
}

func (m *Image) dark(x, y int) bool {
	r, _, _, _ := m.code.At(x, y%m.code.Bounds().Dy()).RGBA()
	return r == 0
}

// SVG returns the drawing as one path, which scales without blur.
func (m *Image) SVG() []byte {
	width, height := m.size()
	b := fmt.Appendf(nil, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %d %d" shape-rendering="crispEdges">`+
		`<path fill="#fff" d="M0 0h%dv%dH0z"/><path d="`, width*m.pixels, height*m.pixels, width, height, width, height)
	rows, deep := m.rows, 1
	if m.code.Bounds().Dy() == 1 {
		rows, deep = 1, m.rows // bars
	}
	for y := range rows {
		for x := 0; x < m.code.Bounds().Dx(); x++ {
			from := x
			for x < m.code.Bounds().Dx() && m.dark(x, y) {
				x++
			}
			if wide := strconv.Itoa(x - from); x > from {
				b = fmt.Appendf(b, "M%d %dh%sv%dh-%sz", from+m.margin, y+m.margin, wide, deep, wide)
			}
		}
	}
	return append(b, `"/></svg>`...)
}

// PNG returns the drawing with whole pixels.
func (m *Image) PNG() ([]byte, error) {
	width, height := m.size()
	picture := image.NewPaletted(image.Rect(0, 0, width*m.pixels, height*m.pixels), color.Palette{color.White, color.Black})
	for py := m.margin * m.pixels; py < (m.margin+m.rows)*m.pixels; py++ {
		for px := m.margin * m.pixels; px < (width-m.margin)*m.pixels; px++ {
			if m.dark(px/m.pixels-m.margin, py/m.pixels-m.margin) {
				picture.Pix[picture.PixOffset(px, py)] = 1
			}
		}
	}
	var b bytes.Buffer
	if err := png.Encode(&b, picture); err != nil {
		return nil, err
	}
	return b.Bytes(), nil
}
