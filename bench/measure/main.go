package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

const (
	pageDefault = "docs/concepts/benchmarks.md"
	readme      = "README.md"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := command(ctx, os.Args[1:])
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "measure:", err)
		os.Exit(1)
	}
}

func command(ctx context.Context, args []string) error {
	benchmarks := map[string]func(context.Context, []string) error{
		partHeadline: headlineCommand,
		partSale:     saleCommand,
		partFeatures: featuresCommand,
		partCalls:    callsCommand,
		partArchive:  archiveCommand,
		partRetailer: retailerCommand,
		partZones:    zonesCommand,
		partBacktest: backtestCommand,
		partScale:    scaleCommand,
		partMailings: mailingsCommand,
		partRecovery: recoveryCommand,
	}

	switch {
	case len(args) > 0 && benchmarks[args[0]] != nil:
		return benchmarks[args[0]](ctx, args[1:])
	case len(args) == 4 && args[0] == peerCommand:
		return servePeer(ctx, args[1], args[2], args[3])
	case len(args) == 2 && args[0] == "chart":
		return writeChart(args[1])
	}

	return errors.New("usage: measure chart PAGE, or measure headline|sale|features|calls|archive|zones|retailer|backtest|scale|mailings|recovery [flags]; -h after one lists its flags")
}

// publishedParts have a table on the page. Other benchmarks only print their results.
var publishedParts = []string{partHeadline, partSale, partFeatures, partZones, partRetailer, partRecovery}

type commonFlags struct {
	binary, dir, page, json string
	quick                   bool
}

func (c *commonFlags) add(f *flag.FlagSet, name string) {
	page := ""
	if slices.Contains(publishedParts, name) {
		page = pageDefault
	}

	f.StringVar(&c.binary, "scrip", "bin/scrip", "the built program")
	f.StringVar(&c.dir, "dir", "tmp/measure", "an existing or new directory for the data, on a disk")
	f.StringVar(&c.page, "page", page, "the page to write into; empty for none")
	f.StringVar(&c.json, "json", "tmp/bench-"+name+".json", "the file for all figures")
	f.BoolVar(&c.quick, "quick", false, "short runs, to see that all works; the page is left as it is unless -page is given")
}

// resolve makes paths absolute, since servers may use other working directories.
func (c *commonFlags) resolve(f *flag.FlagSet) (err error) {
	if c.quick {
		requested := false
		f.Visit(func(one *flag.Flag) { requested = requested || one.Name == "page" })
		if !requested {
			c.page = ""
		}
	}
	if c.binary, err = filepath.Abs(c.binary); err != nil {
		return err
	}
	if c.dir, err = filepath.Abs(c.dir); err != nil {
		return err
	}
	return os.MkdirAll(c.dir, 0o755)
}

func logf(format string, args ...any) {
	fmt.Fprintf(os.Stderr, time.Now().Format("15:04:05 ")+format+"\n", args...)
}

// publish writes the JSON report, updates the page and prints the results. The page omits goals.
func (c *commonFlags) publish(report any, part, text string, goals []goal, failures []string) error {
	all, err := json.MarshalIndent(report, "", "  ")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(c.json), 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(c.json, append(all, '\n'), 0o644); err != nil {
		return err
	}
	if _, err := fmt.Print(text, "\n", goalsText(goals)); err != nil {
		return err
	}
	if c.page != "" {
		if err := rewrite(c.page, part, text); err != nil {
			return err
		}
	}
	if len(failures) > 0 {
		return fmt.Errorf("the measurement failed: %s", strings.Join(failures, "; "))
	}
	return nil
}

// commandLine describes a run without its local directories.
func commandLine(target string, args []string) string {
	if len(args) == 0 {
		return target
	}

	words := make([]string, len(args))
	for i, arg := range args {
		value := strings.IndexByte(arg, '=') + 1
		_, file := filepath.Split(strings.TrimRight(arg[value:], "/"))
		words[i] = arg[:value] + file
	}

	return target + " BENCH_FLAGS='" + strings.Join(words, " ") + "'"
}

// commit names the checked-out commit. Changes to the manual do not make it dirty, because each
// benchmark writes there.
func commit(ctx context.Context) string {
	out, err := exec.CommandContext(ctx, "git", "describe", "--always", "--abbrev=12").Output()
	if err != nil {
		return "unknown"
	}

	name := strings.TrimSpace(string(out))
	if exec.CommandContext(ctx, "git", "diff", "--quiet", "HEAD", "--", ":/", ":/!docs", ":/!"+readme).Run() != nil {
		return name + "-dirty"
	}

	return name
}
