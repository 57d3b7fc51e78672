package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"

	"github.com/alecthomas/kong"
	"github.com/willabides/kongplete"
	_ "golang.org/x/crypto/x509roots/fallback" // for containers, which have no authorities of their own

	"github.com/scrip-engine/scrip/client"
)

// version is set by the linker; see the Makefile.
var version = unversioned

func main() {
	info, _ := debug.ReadBuildInfo()
	version = versionOf(version, info)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, func() { time.AfterFunc(signalEcho, stop) })
	os.Exit(run(newApp(ctx, os.Stdout, os.Stderr), os.Args[1:]))
}

// signalEcho is how long a second signal counts as the first one's echo: some
// supervisors send one to the process and one to its group. After that, it ends
// the process at once.
const signalEcho = time.Second

// grammar is the command line. Kong reads it by reflection.
type grammar struct {
	Config string `help:"Read settings from this YAML file." placeholder:"FILE" env:"SCRIP_CONFIG"`
	Output string `short:"o" help:"Print text for people, or JSON (${enum})." enum:"text,json" default:"text" env:"SCRIP_OUTPUT"`
	Ask    string `help:"If a change needs a second person, ask for the release, with this reason." placeholder:"REASON"`

	AsksVersion versionFlag `name:"version" hidden:"" help:"Print the version."`

	Serve     serveCmd     `cmd:"" help:"Serve the API on a data directory."`
	Init      initCmd      `cmd:"" help:"Make a data directory and its first key, without serving."`
	Import    importCmds   `cmd:"" help:"Import codes from a file, or undo an import."`
	Generate  generateCmd  `cmd:"" help:"Generate codes of a campaign."`
	Publish   publishCmd   `cmd:"" help:"Give each customer of a segment or a file a code of a campaign."`
	Export    exportCmd    `cmd:"" help:"Write vouchers, redemptions, customers or ledgers to a file."`
	Customers customersCmd `cmd:"" help:"Import and export customers."`
	Products  productsCmd  `cmd:"" help:"Import products and SKUs."`
	History   historyCmd   `cmd:"" help:"Import the orders and redemptions of another system."`
	Redeem    redeemCmd    `cmd:"" help:"Redeem a code."`
	Campaign  campaignCmds `cmd:"" help:"Show a campaign, or change it."`
	Voucher   voucherCmds  `cmd:"" help:"Show a voucher, or change it."`
	Order     orderCmd     `cmd:"" help:"Show an order: its items, and what was redeemed on it."`
	Explain   explainCmd   `cmd:"" help:"Say why a code could be redeemed, or why not. Changes nothing."`
	Offers    offersCmd    `cmd:"" help:"Say what a customer may use on a cart, the best deal first."`
	Keys      keysCmd      `cmd:"" help:"Manage server keys."`
	Projects  projectsCmd  `cmd:"" help:"Make projects, and list them."`
	Audit     auditCmd     `cmd:"" help:"Who has changed what."`
	Staff     staffCmd     `cmd:"" help:"Let people into the console."`
	Jobs      jobsCmd      `cmd:"" help:"List jobs, or cancel one."`
	Requests  requestsCmd  `cmd:"" help:"List what waits for a second person, and release or decline it."`
	Guessers  guessersCmd  `cmd:"" help:"Show who tries codes through public keys, and let somebody go on."`
	Events    eventsCmds   `cmd:"" help:"Print what happens, one event a line, or try whether events arrive."`
	Webhook   webhookCmds  `cmd:"" help:"Try a receiver of webhooks on this machine."`
	Refusals  refusalsCmd  `cmd:"" help:"Print what was refused lately, or count it."`
	Liability liabilityCmd `cmd:"" help:"Say what is owed on gift cards, and what changed it."`
	Status    statusCmd    `cmd:"" help:"Show the state of a running server."`
	Cluster   clusterCmds  `cmd:"" help:"Show the nodes of a cluster, and change which there are."`
	Backup    backupCmds   `cmd:"" help:"Back up a running server, or verify a backup."`
	Restore   restoreCmd   `cmd:"" help:"Make a data directory from a backup."`
	Bench     benchCmd     `cmd:"" help:"Measure a server, and audit what it answered."`
	Capacity  capacityCmd  `cmd:"" help:"Say what memory and disk a load needs."`
	Language  languageCmds `cmd:"" help:"Add a language to English and German."`
	Settings  configCmd    `cmd:"" name:"config" help:"Show the settings of serve."`

	BenchBare  benchBareCmd  `cmd:"" name:"bench-bare" hidden:""`
	Version    versionCmd    `cmd:"" help:"Print the version."`
	Completion completionCmd `cmd:"" help:"Print a script that completes scrip's commands in a shell."`
}

// exited carries kong's request to end, for --help, out of its parser.
type exited struct{ code int }

// commandLine is what the program is told: by its arguments, by variables, and by the settings file.
type commandLine struct {
	grammar grammar
	files   fileResolver
	parser  *kong.Kong
}

func newCommandLine(a *app) (*commandLine, error) {
	l := new(commandLine)
	var err error
	l.parser, err = kong.New(&l.grammar,
		kong.Name("scrip"),
		kong.Description("Redemption engine for coupons, vouchers and gift cards.\n\n"+exitCodesHelp),
		kong.Writers(a.out, a.err),
		kong.Exit(func(code int) { panic(exited{code}) }),
		kong.ConfigureHelp(kong.HelpOptions{Compact: true, WrapUpperBound: helpColumns}),
		kong.Help(printHelp),
		kong.ValueFormatter(helpOfValue),
		kong.Resolvers(&l.files),
		kong.Bind(&l.files, a),
	)
	if err != nil {
		return nil, fmt.Errorf("the command line cannot be built: %w", err)
	}
	l.files.model = l.parser.Model
	return l, nil
}

// run is the whole program but the process: it returns the exit code.
func run(a *app, args []string) (code int) {
	l, err := newCommandLine(a)
	if err != nil {
		return a.fail(err)
	}
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case exited:
			code = cause.code
		default:
			panic(cause)
		}
	}()
	if os.Getenv("COMP_LINE") != "" {
		kongplete.Complete(l.parser) // ends through kong.Exit
		return codeDone
	}
	if len(args) > 0 && args[0] == "help" { // as go and git have it
		args = append(args[1:len(args):len(args)], "--help")
	}
	ctx, err := l.parser.Parse(args)
	a.json = l.grammar.Output == "json"
	if err != nil {
		return a.fail(usage(l.otherWay(inWords(err, args), args)))
	}
	a.parsed, a.files = ctx, &l.files
	a.warnOfVariables(l.parser.Model, os.Environ())
	if l.grammar.Ask != "" {
		a.ctx = client.Asking(a.ctx, l.grammar.Ask)
	}
	return a.fail(l.otherWay(withWayToAsk(ctx.Run(a)), args))
}

// helpColumns is where help is wrapped on a wide terminal, so that it stays
// readable.
const helpColumns = 110

// BeforeResolve loads the configuration file, before kong asks for its values.
func (g *grammar) BeforeResolve(ctx *kong.Context, files *fileResolver) error {
	for _, flag := range ctx.Model.Flags {
		if flag.Name != "config" {
			continue
		}
		if path, _ := ctx.FlagValue(flag).(string); path != "" {
			return files.load(path)
		}
	}
	return nil
}

// usage marks an error of the command line.
func usage(err error) error {
	var already *usageError
	if err == nil || errors.As(err, &already) {
		return err
	}
	return &usageError{err}
}
