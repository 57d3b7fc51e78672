package codeimage

import (
	"bytes"
	"encoding/xml"
	"image/png"
	"strings"
	"testing"

	"github.com/makiuchi-d/gozxing"
	"github.com/makiuchi-d/gozxing/oned"
	"github.com/makiuchi-d/gozxing/qrcode"
)

// Without this a till scans another code than the shopper has, or none.
func TestScanRoundTrip(t *testing.T) {
	f := func(draw func(string) (*Image, error), scanner gozxing.Reader, text string) {
		t.Helper()
		drawn, err := draw(text)
		if err != nil {
			t.Fatal(err)
		}
		file, err := drawn.PNG()
		if err != nil {
			t.Fatal(err)
		}
		picture, err := png.Decode(bytes.NewReader(file))
		if err != nil {
			t.Fatal(err)
		}
		seen, err := gozxing.NewBinaryBitmapFromImage(picture)
		if err != nil {
			t.Fatal(err)
		}
		if read, err := scanner.Decode(seen, nil); err != nil || read.GetText() != text {
			t.Errorf("%q: %v, %v", text, read, err)
		}
		if err := xml.Unmarshal(drawn.SVG(), new(struct{})); err != nil {
			t.Errorf("%q: the SVG: %v", text, err)
		}
	}
	f(QR, qrcode.NewQRCodeReader(), "SUMMER-2X7K9PQR")
	f(QR, qrcode.NewQRCodeReader(), "Grüße-50%25")
	f(QR, qrcode.NewQRCodeReader(), strings.Repeat("x", 512))
	f(Barcode, oned.NewCode128Reader(), "SUMMER-2X7K9PQR")
	f(Barcode, oned.NewCode128Reader(), "1234567890 <b>")
	f(Barcode, oned.NewCode128Reader(), strings.Repeat("7", barcodeRunesMax))
	for text, want := range map[string]bool{"A": true, "": false, "ü": false, "a\n": false, strings.Repeat("x", barcodeRunesMax+1): false} {
		if HasBarcode(text) != want {
			t.Errorf("%q: %v", text, !want)
		}
	}
}
