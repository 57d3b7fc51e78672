// Package codeimage renders QR codes and Code 128 barcodes as SVG or PNG. Text is never altered to
// fit a format; see HasBarcode. Images are black on white with the standard quiet zone, so they
// scan on dark pages.
package codeimage
