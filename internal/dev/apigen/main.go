package main

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
)

func main() {
	dir := flag.String("dir", "engine", "directory of package engine")
	flag.Parse()
	source, err := generate(os.DirFS(*dir))
	if err == nil {
		err = os.WriteFile(filepath.Join(*dir, "api_gen.go"), source, 0o644)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "apigen:", err)
		os.Exit(1)
	}
}
