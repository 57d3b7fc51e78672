package main

import (
	"bytes"
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/httpapi"
)

//go:embed operations.txt
var operations string

// legacyGroup is the group of paths that are not in Voucherify's description.
const legacyGroup = "Older paths"

// group is a heading of operations.txt with the operations below it.
type group struct {
	name string
	ops  []operation
}

// operation is a line of operations.txt.
type operation struct {
	method, path string
	served       string // yes, partly, answered or no
	restriction  string
}

func main() {
	log.SetFlags(0)
	page := flag.String("page", "docs/reference/voucherify.md", "the page that has the tables")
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
	groups, err := read(operations, httpapi.Operations())
	if err == nil {
		text, err = replaceSection(text, "count", countText(groups))
	}
	if err == nil {
		text, err = replaceSection(text, "paths", differences(groups))
	}
	if err != nil {
		return fmt.Errorf("%s: %w", page, err)
	}
	return os.WriteFile(page, text, 0o644)
}

var parameter = regexp.MustCompile(`\{\w+\}`)

// shape strips the query and parameter names from an operation.
func shape(op string) string {
	op, _, _ = strings.Cut(op, "?")
	return parameter.ReplaceAllString(op, "{}")
}

// read parses list and derives each operation's support status from routes.
func read(list string, routes []string) (groups []group, err error) {
	served := map[string]bool{}
	for _, route := range routes {
		served[shape(route)] = true
	}
	for i, line := range strings.Split(list, "\n") {
		if name, ok := strings.CutPrefix(line, "## "); ok {
			groups = append(groups, group{name: name})
			continue
		}
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		method, rest, _ := strings.Cut(line, " ")
		path, restriction, _ := strings.Cut(rest, " ")
		if len(groups) == 0 || !strings.HasPrefix(path, "/") {
			err = errors.Join(err, fmt.Errorf("operations.txt:%d: want a heading, or METHOD /path and what is missing: %q", i+1, line))
			continue
		}
		op := operation{method, path, "yes", restriction}
		about, answered := strings.CutPrefix(restriction, "answered: ")
		switch {
		case !served[shape(method+" "+path)]:
			op.served = "no"
		case answered:
			op.served, op.restriction = "answered", about
		case restriction != "":
			op.served = "partly"
		}
		g := &groups[len(groups)-1]
		g.ops = append(g.ops, op)
	}
	return groups, err
}

// count returns the number of fully or partly supported operations.
func (g group) count() (served int) {
	for _, op := range g.ops {
		if op.served == "yes" || op.served == "partly" {
			served++
		}
	}
	return served
}

func countText(groups []group) []byte {
	served, all := 0, 0
	for _, g := range groups {
		if g.name != legacyGroup {
			served, all = served+g.count(), all+len(g.ops)
		}
	}
	return fmt.Appendf(nil, "\nScrip supports **%d of the %d operations** in Voucherify's published description.\n"+
		"Each has a test that verifies its effect.\n\n", served, all)
}

func (op operation) differs() bool { return op.served != "yes" }

// differences lists operations that differ from Voucherify's, and all legacy paths.
func differences(groups []group) []byte {
	var b bytes.Buffer
	for _, g := range groups {
		if g.name != legacyGroup && !slices.ContainsFunc(g.ops, operation.differs) {
			continue
		}
		fmt.Fprintf(&b, "\n### %s\n", g.name)
		if partly := g.rows(); partly != "" {
			fmt.Fprintf(&b, "\n| Operation | Difference |\n|---|---|\n%s", partly)
		}
		if g.name == legacyGroup {
			g.list(&b, "As documented", "yes")
		}
		g.list(&b, "Not supported", "no")
	}
	b.WriteByte('\n')
	return b.Bytes()
}

func (g group) rows() string {
	var b strings.Builder
	for _, op := range g.ops {
		switch op.served {
		case "partly":
			fmt.Fprintf(&b, "| `%s %s` | %s |\n", op.method, op.path, op.restriction)
		case "answered":
			fmt.Fprintf(&b, "| `%s %s` | accepted without effect: %s |\n", op.method, op.path, op.restriction)
		}
	}
	return b.String()
}

// list writes the paths and methods with the given support status.
func (g group) list(b *bytes.Buffer, title, served string) {
	var paths []string
	methods := map[string][]string{}
	for _, op := range g.ops {
		if op.served == served {
			if methods[op.path] == nil {
				paths = append(paths, op.path)
			}
			methods[op.path] = append(methods[op.path], op.method)
		}
	}
	if len(paths) == 0 {
		return
	}
	fmt.Fprintf(b, "\n%s:\n\n", title)
	for _, path := range paths {
		fmt.Fprintf(b, "- `%s %s`\n", strings.Join(methods[path], ", "), path)
	}
}

func replaceSection(page []byte, name string, table []byte) ([]byte, error) {
	begin := []byte("<!-- " + name + ": written by internal/dev/compatdoc -->\n")
	end := []byte("<!-- /" + name + " -->\n")
	head, rest, found := bytes.Cut(page, begin)
	_, tail, closed := bytes.Cut(rest, end)
	if !found || !closed {
		return nil, fmt.Errorf("no place between %q and %q", begin, end)
	}
	return bytes.Join([][]byte{head, begin, table, end, tail}, nil), nil
}
