package main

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
)

// app is what every verb gets: where to write, and until when to work.
type app struct {
	ctx      context.Context // ends with SIGINT or SIGTERM
	out, err io.Writer
	terminal bool // stderr is one: progress bars and readable logs
	screen   bool // stdout is one: nobody else reads it
	json     bool
	answers  io.Reader     // of who sits at the terminal; nil where nobody does
	lines    *bufio.Reader // of answers, once something was asked
	hungUp   func() bool   // see closedTerminal

	parsed *kong.Context // for config show
	files  *fileResolver
}

func newApp(ctx context.Context, out, err *os.File) *app {
	a := &app{ctx: ctx, out: out, err: err, terminal: term.IsTerminal(int(err.Fd())), hungUp: closedTerminal(os.Stdin), screen: term.IsTerminal(int(out.Fd()))}
	if a.terminal && term.IsTerminal(int(os.Stdin.Fd())) {
		a.answers = os.Stdin
	}
	return a
}

// fail tells an error on stderr and returns its exit code; nil is done.
func (a *app) fail(err error) int {
	code := exitCode(err)
	switch {
	case err == nil || errors.Is(err, errPartly):
	case a.json:
		line, _ := json.Marshal(describe(err)) // of strings and integers: cannot fail
		_, _ = fmt.Fprintf(a.err, "%s\n", line)
	default:
		a.say("scrip: %s", oneLine(err.Error()))
		if code == codeUnknown && client.KeyOf(err) != "" {
			a.say("scrip: the outcome is unknown; %s", a.again(client.KeyOf(err)))
		}
	}
	return code
}

// again says how to ask again. A verb without --key draws its key from what it is told.
func (a *app) again(key string) string {
	for _, flag := range a.parsed.Flags() {
		if flag.Name == "key" {
			return "retry with --key " + key
		}
	}
	return "run the same command again to resume"
}

// oneLine keeps errors.Join from spreading an error over several lines.
func oneLine(s string) string { return strings.Join(strings.Split(strings.TrimSpace(s), "\n"), "; ") }

// say tells people something that is no result. What somebody else wrote stays text in a terminal.
func (a *app) say(format string, args ...any) {
	for line := range strings.SplitSeq(fmt.Sprintf(format, args...), "\n") {
		_, _ = fmt.Fprintln(a.err, printable(line)) // nobody left to tell
	}
}

// prompt reads a line of whoever sits at the terminal, in small letters. ok is false after an interrupt, and at the end of the input.
func (a *app) prompt(text string) (line string, ok bool) {
	line, ok = a.promptAsTyped(text)
	return strings.ToLower(line), ok
}

func (a *app) promptAsTyped(text string) (line string, ok bool) {
	if a.lines == nil {
		a.lines = bufio.NewReader(a.answers)
	}
	_, _ = fmt.Fprint(a.err, text) // nobody left to tell
	typed := make(chan string, 1)
	go func() {
		line, _ := a.lines.ReadString('\n') // an end is a line without anything
		typed <- line
	}()
	select {
	case <-a.ctx.Done():
	case line = <-typed:
	}
	if line == "" {
		a.say("")
	}
	return strings.TrimSpace(line), line != ""
}

// show prints a result: v as JSON, or what text writes.
func (a *app) show(v any, text func(t *table)) error {
	if a.json {
		return a.line(v, "  ")
	}
	t := &table{w: tabwriter.NewWriter(a.out, 0, 4, 2, ' ', 0)}
	text(t)
	if err := t.w.Flush(); err != nil {
		return fmt.Errorf("write the result: %w", err)
	}
	return nil
}

// line prints v as JSON; without an indent in one line.
func (a *app) line(v any, indent string) error {
	enc := json.NewEncoder(a.out)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", indent)
	if err := enc.Encode(v); err != nil {
		return fmt.Errorf("write the result: %w", err)
	}
	return nil
}

// table aligns columns. Its writer keeps everything until the end, so a write
// cannot fail before that.
type table struct{ w *tabwriter.Writer }

// row writes cells side by side.
func (t *table) row(cells ...any) {
	for i, c := range cells {
		if i > 0 {
			_, _ = io.WriteString(t.w, "\t")
		}
		_, _ = io.WriteString(t.w, printable(strings.ReplaceAll(fmt.Sprint(c), "\n", "; "))) // of several errors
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

// printable replaces control characters: a name or a reason comes from somebody
// else, and a terminal would obey what is in it.
func printable(s string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || (r >= 0x7f && r < 0xa0) {
			return '\uFFFD'
		}
		return r
	}, s)
}
