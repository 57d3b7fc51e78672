package cli

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"

	"github.com/alecthomas/kong"
	"github.com/willabides/kongplete"

	"github.com/scrip-engine/scrip/client"
)

// Main runs the command in os.Args and returns its exit code. version is the linker-set version,
// or Unversioned.
func Main(version string) int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, func() { time.AfterFunc(signalDebounce, stop) })
	info, _ := debug.ReadBuildInfo()
	a := newApp(ctx, os.Stdout, os.Stderr)
	a.version = versionOf(version, info)
	return run(a, os.Args[1:])
}

// signalDebounce is the window for ignoring duplicate signals, as some supervisors signal both process
// and group. A later signal kills the process.
const signalDebounce = time.Second

// grammar is the command line. Kong reads it by reflection.
type grammar struct {
	Config string `help:"Read settings from this YAML file." placeholder:"FILE" env:"SCRIP_CONFIG"`
	Output string `short:"o" help:"Output format (${enum})." enum:"text,json" default:"text" env:"SCRIP_OUTPUT"`
	Ask    string `help:"If the change requires approval, request it with this reason." placeholder:"REASON"`

	AsksVersion versionFlag `name:"version" hidden:"" help:"Print the version."`

	Serve    serveCmd  `cmd:"" group:"server" help:"Run the server."`
	Init     initCmd   `cmd:"" group:"server" help:"Create a data directory and its first API key without starting the server."`
	Status   statusCmd `cmd:"" group:"server" help:"Show the state of a running server."`
	Settings configCmd `cmd:"" group:"server" name:"config" help:"Show the server configuration."`

	Voucher   voucherCmds  `cmd:"" group:"codes" help:"Create, show or update a voucher."`
	Campaign  campaignCmds `cmd:"" group:"codes" help:"Show or update a campaign."`
	Campaigns campaignsCmd `cmd:"" group:"codes" help:"List or create campaigns."`
	Generate  generateCmd  `cmd:"" group:"codes" help:"Generate codes for a campaign."`
	Publish   publishCmd   `cmd:"" aliases:"assign" group:"codes" help:"Assign a campaign code to each customer in a segment or file."`

	Redeem   redeemCmd   `cmd:"" group:"checkout" help:"Redeem a code."`
	Rollback rollbackCmd `cmd:"" group:"checkout" help:"Roll back a redemption, restoring its uses and card balances."`
	Explain  explainCmd  `cmd:"" group:"checkout" help:"Explain why a code or automatic promotion would apply or not, without redeeming it."`
	Offers   offersCmd   `cmd:"" group:"checkout" help:"List a customer's eligible offers for a cart, best first."`
	Order    orderCmd    `cmd:"" group:"checkout" help:"Show an order's items and redemptions."`

	Import     importCmds    `cmd:"" group:"data" help:"Import codes from a file, or undo an import."`
	Export     exportCmd     `cmd:"" group:"data" help:"Export vouchers, redemptions, customers or ledgers."`
	Customers  customersCmd  `cmd:"" group:"data" help:"Import and export customers."`
	Products   productsCmd   `cmd:"" group:"data" help:"Import products and SKUs."`
	Promotions promotionsCmd `cmd:"" group:"data" help:"Import and export promotion plans, or end many promotions."`
	History    historyCmd    `cmd:"" group:"data" help:"Import the orders and redemptions of another system."`
	Jobs       jobsCmd       `cmd:"" group:"data" help:"List jobs, or cancel one."`

	Events    eventsCmds   `cmd:"" group:"reports" help:"Print events, or send a test event."`
	Webhook   webhookCmds  `cmd:"" group:"reports" help:"Test a webhook receiver locally."`
	Refusals  refusalsCmd  `cmd:"" aliases:"declines" group:"reports" help:"List or count recently declined redemptions."`
	Liability liabilityCmd `cmd:"" group:"reports" help:"Report outstanding gift card liability and its changes."`
	Backtest  backtestCmd  `cmd:"" group:"reports" help:"Estimate a campaign's cost by replaying past orders."`

	Keys     keysCmd     `cmd:"" group:"access" help:"Manage API keys."`
	Projects projectsCmd `cmd:"" group:"access" help:"Create and list projects."`
	Staff    staffCmd    `cmd:"" aliases:"users" group:"access" help:"Manage console access."`
	Requests requestsCmd `cmd:"" aliases:"approvals" group:"access" help:"List, approve and decline approval requests."`
	Audit    auditCmd    `cmd:"" group:"access" help:"Export and verify the audit log."`
	Guessers guessersCmd `cmd:"" group:"access" help:"List and unblock clients tracked by brute-force protection."`

	Cluster clusterCmds `cmd:"" group:"cluster" help:"Manage cluster nodes."`

	Backup  backupCmds  `cmd:"" group:"backup" help:"Back up a running server, or verify a backup."`
	Restore restoreCmd  `cmd:"" group:"backup" help:"Restore a data directory from a backup."`
	Archive archiveCmds `cmd:"" group:"backup" help:"Repair the archive of a data directory."`

	CheckUpgrade checkUpgradeCmd `cmd:"" group:"backup" help:"List the settings of a backup or stopped server that this version removes."`

	Bench      benchCmd      `cmd:"" group:"other" help:"Rehearse your own sale, or benchmark a server, and audit the responses."`
	BenchBare  benchBareCmd  `cmd:"" group:"other" name:"bench-bare" hidden:""`
	BenchCopy  benchCopyCmd  `cmd:"" group:"other" name:"bench-copy" hidden:""`
	Capacity   capacityCmd   `cmd:"" group:"other" help:"Estimate the memory and disk needed for a workload."`
	Language   languageCmds  `cmd:"" group:"other" help:"Create and check translation files."`
	Version    versionCmd    `cmd:"" group:"other" help:"Print the version."`
	Completion completionCmd `cmd:"" group:"other" help:"Print a shell completion script."`
}

// exited is the panic value that unwinds kong's parser on exit, as for --help.
type exited struct{ code int }

// commandLine parses arguments, environment variables and the configuration file.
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
		commandGroups,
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

// run executes a command and returns its exit code.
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
		return exitOK
	}
	if len(args) > 0 && args[0] == "help" { // as in go and git
		args = append(args[1:len(args):len(args)], "--help")
	}
	ctx, err := l.parser.Parse(args)
	a.json = l.grammar.Output == "json"
	if err != nil {
		return a.fail(usage(l.suggestCommand(explainParseError(err, args), args)))
	}
	a.parsed, a.files = ctx, &l.files
	a.warnUnknownEnv(l.parser.Model, os.Environ())
	if l.grammar.Ask != "" {
		a.ctx = client.Asking(a.ctx, l.grammar.Ask)
	}
	return a.fail(l.suggestCommand(withApprovalHint(ctx.Run(a)), args))
}

// helpColumns is where help is wrapped on a wide terminal, so that it stays
// readable.
const helpColumns = 110

// BeforeResolve loads the configuration file before kong resolves values.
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
