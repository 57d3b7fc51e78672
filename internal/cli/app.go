package cli

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"

	"github.com/alecthomas/kong"
	"golang.org/x/term"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/server"
)

// app holds the context and I/O shared by all commands.
type app struct {
	ctx       context.Context // canceled by SIGINT or SIGTERM
	version   string
	out, err  io.Writer
	stderrTTY bool // enables progress bars and text logs
	stdoutTTY bool // stdout is a terminal, so it is not logged
	json      bool
	stdin     io.Reader     // nil unless interactive
	lines     *bufio.Reader // created by the first prompt
	hungUp    func() bool   // see closedTerminal

	parsed *kong.Context // for config show
	files  *fileResolver
}

func newApp(ctx context.Context, out, err *os.File) *app {
	a := &app{ctx: ctx, out: out, err: err, stderrTTY: term.IsTerminal(int(err.Fd())), hungUp: closedTerminal(os.Stdin), stdoutTTY: term.IsTerminal(int(out.Fd()))}
	if a.stderrTTY && term.IsTerminal(int(os.Stdin.Fd())) {
		a.stdin = os.Stdin
	}
	return a
}

// fail prints err, if any, and returns its exit code.
func (a *app) fail(err error) int {
	code := exitCode(err)
	switch {
	case err == nil || errors.Is(err, errPartialFailure):
	case a.json:
		line, _ := json.Marshal(describe(err)) // cannot fail
		_, _ = fmt.Fprintf(a.err, "%s\n", line)
	default:
		a.notef("scrip: %s", server.OneLine(err.Error()))
		if code == exitUnknown && client.KeyOf(err) != "" {
			a.notef("scrip: the outcome is unknown; %s", a.retryHint(client.KeyOf(err)))
		}
	}
	return code
}

// retryHint explains how to retry. Commands without --key derive the key from their input.
func (a *app) retryHint(key string) string {
	for _, flag := range a.parsed.Flags() {
		if flag.Name == "key" {
			return "retry with --key " + key
		}
	}
	return "run the same command again to resume"
}

// notef prints a diagnostic to stderr with control characters replaced.
func (a *app) notef(format string, args ...any) {
	for line := range strings.SplitSeq(fmt.Sprintf(format, args...), "\n") {
		_, _ = fmt.Fprintln(a.err, printable(line)) // best effort
	}
}

// prompt reads a line and lowercases it. ok is false on interrupt or EOF.
func (a *app) prompt(text string) (line string, ok bool) {
	line, ok = a.promptAsTyped(text)
	return strings.ToLower(line), ok
}

func (a *app) promptAsTyped(text string) (line string, ok bool) {
	if a.lines == nil {
		a.lines = bufio.NewReader(a.stdin)
	}
	_, _ = fmt.Fprint(a.err, text) // best effort
	typed := make(chan string, 1)
	go func() {
		line, _ := a.lines.ReadString('\n') // EOF yields ""
		typed <- line
	}()
	select {
	case <-a.ctx.Done():
	case line = <-typed:
	}
	if line == "" {
		a.notef("")
	}
	return strings.TrimSpace(line), line != ""
}

// show prints a result, as JSON or by calling text.
func (a *app) show(v any, text func(t *table)) error {
	if a.json {
		return a.printJSON(v, "  ")
	}
	t := &table{w: tabwriter.NewWriter(a.out, 0, 4, 2, ' ', 0)}
	text(t)
	if err := t.w.Flush(); err != nil {
		return fmt.Errorf("write the result: %w", err)
	}
	return nil
}

// printJSON prints v as JSON, on one line if indent is empty.
func (a *app) printJSON(v any, indent string) error {
	enc := json.NewEncoder(a.out)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", indent)
	if err := enc.Encode(v); err != nil {
		return fmt.Errorf("write the result: %w", err)
	}
	return nil
}

// table aligns columns. Output is buffered, so errors surface on Flush.
type table struct{ w *tabwriter.Writer }

func (t *table) row(cells ...any) {
	for i, c := range cells {
		if i > 0 {
			_, _ = io.WriteString(t.w, "\t")
		}
		// flatten joined errors
		_, _ = io.WriteString(t.w, printable(strings.ReplaceAll(fmt.Sprint(c), "\n", "; ")))
	}
	_, _ = io.WriteString(t.w, "\n")
}

// field writes a name and its value, unless that is empty.
func (t *table) field(name string, value any) {
	if text := fmt.Sprint(value); text != "" {
		t.row(name, text)
	}
}

func (t *table) blank() { _, _ = io.WriteString(t.w, "\n") }

// printable replaces control characters to prevent terminal escape injection.
func printable(s string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || (r >= 0x7f && r < 0xa0) {
			return '\uFFFD'
		}
		return r
	}, s)
}
