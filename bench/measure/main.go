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

	"github.com/scrip-engine/scrip/bench"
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
		partFeatures: featuresCommand,
		partCalls:    callsCommand,
		partArchive:  archiveCommand,
		partRetailer: retailerCommand,
		partZones:    zonesCommand,
		partBacktest: backtestCommand,
		partPeers:    peersCommand,
		partScale:    scaleCommand,
	}

	switch {
	case len(args) > 0 && benchmarks[args[0]] != nil:
		return benchmarks[args[0]](ctx, args[1:])
	case len(args) == 4 && args[0] == peerCommand:
		return servePeer(ctx, args[1], args[2], args[3])
	case len(args) == 2 && args[0] == "chart":
		return writeChart(args[1])
	}

	return errors.New("usage: measure chart PAGE, or measure headline|features|calls|archive|zones|retailer|backtest|peers|scale [flags]; -h after one lists its flags")
}

// publishedParts have a table on the page. Other benchmarks only print their results.
var publishedParts = []string{partHeadline, partFeatures, partCalls, partArchive, partZones, partRetailer}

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

func peersCommand(ctx context.Context, args []string) error {
	var c commonFlags
	f := flag.NewFlagSet("measure peers", flag.ContinueOnError)
	c.add(f, "peers")
	rounds := f.Int("rounds", 3, "how often all take their turn")
	duration := f.Duration("duration", 3*time.Second, "measured time of a run")
	only := f.String("only", "", "one system, by its name in the report")
	if err := f.Parse(args); err != nil {
		return err
	}
	if err := c.resolve(f); err != nil {
		return err
	}
	s := peersSettings{Binary: c.binary, Dir: c.dir, Rounds: *rounds, Duration: *duration, WarmUp: time.Second,
		Connections: []int{1, 64, 256}, BatchTime: time.Second, BatchCodes: 800_000, Quick: c.quick, Only: *only}
	if c.quick {
		s.Duration, s.WarmUp, s.BatchTime, s.BatchCodes = 600*time.Millisecond, 200*time.Millisecond, 300*time.Millisecond, 150_000
	}
	r, err := measurePeers(ctx, s, commandLine("make bench-peers", args))
	if err != nil {
		return err
	}
	if !c.quick && *only == "" {
		if r.Stages, err = measureStages(ctx, "."); err != nil {
			return err
		}
		fmt.Println(stagesMarkdown(r.Stages))
		if c.page != "" {
			if err := rewrite(c.page, partStages, stagesMarkdown(r.Stages)); err != nil {
				return err
			}
		}
	}
	return c.publish(r, partPeers, r.markdown(), r.Goals, r.Failures)
}

func measurePeers(ctx context.Context, s peersSettings, command string) (*peersReport, error) {
	p, err := newPeersRun(ctx, s, command)
	if err != nil {
		return nil, err
	}
	if err := p.run(ctx); err != nil {
		return nil, err
	}
	p.report.conclude()
	return p.report, nil
}

func newPeersRun(ctx context.Context, s peersSettings, command string) (*peersRun, error) {
	v, err := programVersion(ctx, s.Binary)
	if err != nil {
		return nil, err
	}
	r := &peersReport{Began: time.Now().UTC().Truncate(time.Second), Machine: bench.ThisMachine(), Commit: commit(ctx), Command: command,
		Versions: map[string]string{systemScrip: v}, Settings: s}
	return &peersRun{peersSettings: s, report: r, seed: uint64(time.Now().UnixNano()), logf: logf}, nil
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
