package main

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
)

const outputFile = "fake_gen_test.go"

func main() {
	dir := flag.String("dir", "httpapi", "directory of the package")
	flag.Parse()

	source, err := generate(os.DirFS(*dir), flag.Args())
	if err == nil {
		err = os.WriteFile(filepath.Join(*dir, outputFile), source, 0o644)
	}

	if err != nil {
		fmt.Fprintln(os.Stderr, "fakegen:", err)
		os.Exit(1)
	}
}
