package web

import (
	"embed"
	"io/fs"
)

//go:embed all:dist
var dist embed.FS

// Files are the pages of the console, as a browser gets them. index.html is the page at every
// address that is no file.
func Files() (fs.FS, error) { return fs.Sub(dist, "dist") }

// Words are the English texts of the pages, as a file of a language has them.
func Words() ([]byte, error) { return dist.ReadFile("dist/words.json") }
