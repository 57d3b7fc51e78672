package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
)

func main() {
	out := flag.String("out", "docs/reference/metrics.md", "file to write")
	flag.Parse()
	if err := run(*out); err != nil {
		fmt.Fprintln(os.Stderr, "metricsdoc:", err)
		os.Exit(1)
	}
}

func run(out string) error {
	families, err := registered()
	if err != nil {
		return err
	}
	if err := errors.Join(append(validate(families), validateAlerts(families)...)...); err != nil {
		return err
	}
	page, err := render(families)
	if err != nil {
		return err
	}
	return os.WriteFile(out, page, 0o644)
}
