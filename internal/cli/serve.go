package cli

import (
	"github.com/alecthomas/kong"

	"github.com/scrip-engine/scrip/internal/server"
)

type serveCmd struct{ server.Settings }

// Run serves until signaled.
func (c *serveCmd) Run(a *app) error {
	if err := c.Check(); err != nil {
		return err
	}
	warnLiteralSecret(a, c.AppToken, "app-token")
	warnLiteralSecret(a, c.MailPassword, "mail-password")
	ctx, reload, stopSignals := a.onHangup()
	defer stopSignals()
	c.Version = a.version
	return server.Serve(ctx, &c.Settings, server.Process{
		Stderr: a.err, StderrTTY: a.stderrTTY, PrintLink: a.json || a.stdoutTTY, Announce: a.printBanner,
		Parsed: a.parsed, Reload: reload, Reparse: a.reparse,
	})
}

// reparse reads the arguments, environment and configuration file of serve again.
func (a *app) reparse() (*kong.Context, *server.Settings, error) {
	l, err := newCommandLine(a)
	if err != nil {
		return nil, nil, err
	}
	parsed, err := l.parser.Parse(a.parsed.Args)
	if err != nil {
		return nil, nil, explainParseError(err, a.parsed.Args)
	}
	return parsed, &l.grammar.Serve.Settings, nil
}

func (a *app) printBanner(banner server.Announcement) error {
	if a.json {
		return a.printJSON(banner, "")
	}
	return a.show(banner, func(t *table) {
		t.field("Scrip", a.version)
		t.field("API", banner.URL)
		t.field("TLS", banner.TLSURL)
		t.field("API docs", banner.Docs)
		t.field("Console", banner.Console)
		t.field("First sign-in", banner.Welcome)
		t.field("Customer portal", banner.Customer)
		t.field("Ops", banner.OpsURL)
		t.field("Credentials", banner.Credentials)
		t.field("App id", banner.AppID)
		t.field("App token", banner.AppToken)
		if banner.Try != "" {
			t.blank()
			t.row("Redeem a code from the demo campaign. A second attempt is declined:")
			t.blank()
			t.row(banner.Try)
		}
	})
}
