package cli

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/server"
)

const (
	defaultURL    = "http://127.0.0.1:8080"
	defaultOpsURL = "http://127.0.0.1:8081"
)

// client connects with explicit settings, falling back to the data directory's. The caller closes
// it.
func (c *connection) client(a *app) (*client.Client, error) {
	given, err := c.credentials(a)
	if err != nil {
		return nil, err
	}
	return c.clientOf(a, given)
}

func (c *connection) credentials(a *app) (server.Credentials, error) {
	token, err := c.AppToken.Reveal("app-token")
	if err != nil {
		return server.Credentials{}, usage(err)
	}
	if (c.AppID == "") != (token == "") {
		return server.Credentials{}, usage(errors.New("--app-id and --app-token must be set together"))
	}
	warnLiteralSecret(a, c.AppToken, "app-token")
	given := server.Credentials{AppID: c.AppID, AppToken: token, URL: c.Server}
	if given.AppID == "" || given.URL == "" {
		return c.complete(given)
	}
	return given, nil
}

func (c *connection) clientOf(a *app, given server.Credentials) (*client.Client, error) {
	cl, err := client.New(client.Config{
		URL: given.URL, AppID: given.AppID, AppToken: given.AppToken, UserAgent: "scrip-cli/" + a.version,
		Retry: retryFor(c.Timeout, a.parsed != nil && onCommandLine(a.parsed, "timeout")),
	})
	return cl, usage(err)
}

// retryFor returns a time-limited retry policy. An explicit timeout is used in full, to outlast a
// restart; otherwise it gives up after a few attempts.
func retryFor(limit time.Duration, written bool) client.Retry {
	retry := client.DefaultRetry()
	if retry.Total = limit; written {
		retry.Attempts += int(limit / retry.WaitMax)
	}
	return retry
}

// complete fills in missing values from the data directory, whose key is sent only to its own
// server (K5).
func (c *connection) complete(given server.Credentials) (server.Credentials, error) {
	local, ok, err := server.ReadCredentials(c.Data)
	if err != nil && (given.AppID == "" || !errors.Is(err, server.ErrBrokenCredentials)) {
		return given, err
	}
	if given.URL == "" {
		given.URL = defaultURL
		if ok && local.URL != "" {
			given.URL = local.URL
		}
	}
	if given.AppID != "" {
		return given, nil
	}
	if !ok || local.AppID == "" {
		return given, usage(fmt.Errorf("no API key: set --app-id and --app-token, or point --data at the server's data directory (%s has no %s)",
			c.Data, server.CredentialsFile))
	}
	if !isFor(local, given.URL) {
		return given, usage(fmt.Errorf("the key in %s is for %s, not for %s: set --app-id and --app-token", c.Data, local.URL, given.URL))
	}
	given.AppID, given.AppToken, given.OpsURL = local.AppID, local.AppToken, local.OpsURL
	return given, nil
}

// isFor reports whether c's server is among the comma-separated urls.
func isFor(c server.Credentials, urls string) bool {
	if c.URL == "" {
		return true
	}
	for url := range strings.SplitSeq(urls, ",") {
		if strings.EqualFold(strings.TrimSuffix(strings.TrimSpace(url), "/"), strings.TrimSuffix(c.URL, "/")) {
			return true
		}
	}
	return false
}

// warnLiteralSecret warns about secrets on the command line, which other local users can read.
func warnLiteralSecret(a *app, token server.Secret, flag string) {
	if token != "" && !token.IsFile() && a.parsed != nil && onCommandLine(a.parsed, flag) {
		a.notef("scrip: warning: the secret on the command line can be seen by others; use --%s=@FILE or SCRIP_%s", flag, strings.ToUpper(strings.ReplaceAll(flag, "-", "_")))
	}
}

// connection holds the flags for reaching the API.
type connection struct {
	Server   string        `help:"Server URL, or comma-separated node URLs. Defaults to the one in DATA/credentials.json, then http://127.0.0.1:8080." placeholder:"URL" env:"SCRIP_SERVER"`
	AppID    string        `name:"app-id" help:"API key ID. Defaults to the key in DATA/credentials.json." env:"SCRIP_APP_ID"`
	AppToken server.Secret `name:"app-token" help:"API key token, as @FILE. Prefer SCRIP_APP_TOKEN or the configuration file." placeholder:"@FILE" env:"SCRIP_APP_TOKEN"`
	Data     string        `help:"Server data directory to read credentials from." default:"./data" placeholder:"DIR" env:"SCRIP_DATA"`
	Timeout  time.Duration `help:"Total timeout, including retries. If set explicitly, it also applies to waiting for an unavailable server or for a job, which continues on the server." default:"30s" env:"SCRIP_TIMEOUT"`
}
