package main

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// frozenUnicode is the edition of normalisation 1 (U2).
const frozenUnicode = "15.0.0"

var errOtherUnicode = errors.New("the tables are frozen at Unicode " + frozenUnicode)

func main() {
	out := flag.String("out", "..", "parent directory of the packages coupon and money")
	pages := flag.String("pages", "../../web/src", "directory of the pages' sources")
	check := flag.Bool("check", false, "write nothing, fail when a file is not current")
	flag.Parse()
	if err := run(*out, *pages, *check, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "tablegen:", err)
		os.Exit(1)
	}
}

// run generates the files and writes or compares them.
func run(dir, pages string, check bool, notes io.Writer) error {
	currencies, err := currencySource()
	if err != nil {
		return err
	}
	if err := writeOrCheck(filepath.Join(dir, "money", "currency_table.go"), currencies, check); err != nil {
		return err
	}
	digits, err := pagesSource()
	if err != nil {
		return err
	}
	if err := writeOrCheck(filepath.Join(pages, "currency-digits.ts"), digits, check); err != nil {
		return err
	}
	if err := checkEdition(unicode.Version, norm.Version, cases.UnicodeVersion); err != nil {
		// The committed tables stay, and a test in package coupon verifies their digest.
		fmt.Fprintln(notes, "tablegen: left unchanged:", err)
		return nil
	}
	tables, err := unicodeSource()
	if err != nil {
		return err
	}
	return writeOrCheck(filepath.Join(dir, "coupon", "unicode_tables.go"), tables, check)
}

// checkEdition enforces U2.
func checkEdition(editions ...string) error {
	for _, edition := range editions {
		if edition != frozenUnicode {
			return fmt.Errorf("%w, and this Go and its libraries have %v", errOtherUnicode, editions)
		}
	}
	return nil
}

func writeOrCheck(path string, want []byte, check bool) error {
	if !check {
		return os.WriteFile(path, want, 0o644)
	}
	got, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if !bytes.Equal(got, want) {
		return fmt.Errorf("%s is not current: run go generate ./internal/coupon", path)
	}
	return nil
}
