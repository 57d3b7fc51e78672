package main

import (
	"flag"
	"fmt"
	"log"
	"os"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core/feature"
)

func main() {
	log.SetFlags(0)

	page := flag.String("page", "CHANGELOG.md", "the page that has the lists")
	flag.Parse()

	if err := write(*page); err != nil {
		log.Fatal(err)
	}
}

func write(page string) error {
	text, err := os.ReadFile(page)
	if err != nil {
		return err
	}

	updated, err := replaceLists(string(text), feature.Rows())
	if err != nil {
		return fmt.Errorf("%s: %w", page, err)
	}

	return os.WriteFile(page, []byte(updated), 0o644)
}

// replaceLists rewrites the text between the markers of each format.
func replaceLists(page string, rows []feature.Row) (string, error) {
	byFormat := map[uint32][]feature.Row{}
	for _, row := range rows {
		byFormat[row.Format] = append(byFormat[row.Format], row)
	}

	for format, added := range byFormat {
		begin := fmt.Sprintf("<!-- format %d: written by engine/internal/core/feature/featuredoc -->\n", format)
		end := fmt.Sprintf("<!-- /format %d -->\n", format)

		head, rest, _ := strings.Cut(page, begin)

		_, tail, found := strings.Cut(rest, end)
		if !found {
			return "", fmt.Errorf("add the markers %q and %q", begin, end)
		}

		page = head + begin + list(added) + end + tail
	}

	return page, nil
}

// list returns a table of the rows.
func list(rows []feature.Row) string {
	var text strings.Builder

	text.WriteString("\n| Feature | Until the cluster is finalized |\n| --- | --- |\n")

	for _, row := range rows {
		fmt.Fprintf(&text, "| %s | %s |\n", row.Title, row.Before)
	}

	return text.String() + "\n"
}
