package web

import (
	"embed"
	"io/fs"
)

//go:embed all:dist
var dist embed.FS

// Files returns the built assets. index.html is the fallback for paths that match no file.
func Files() (fs.FS, error) { return fs.Sub(dist, "dist") }

// Words returns the English UI strings in the translation file format.
func Words() ([]byte, error) { return dist.ReadFile("dist/words.json") }
