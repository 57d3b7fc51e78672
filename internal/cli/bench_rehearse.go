package cli

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/internal/workload/rehearsal"
)

// rehearsalFlags are the flags of scrip bench that only a rehearsal has.
type rehearsalFlags struct {
	From     string   `help:"Data to rehearse on: a backup, as for scrip restore, or the directory of a stopped server. It is only read." placeholder:"LOCATION"`
	Campaign string   `help:"Name or ID of the campaign to rehearse. It may be a draft, or start later." placeholder:"NAME"`
	Plan     string   `help:"Promotion plan to rehearse: a file, or the ID of a stored plan or its job." placeholder:"FILE"`
	PlanMap  []string `help:"Map the columns of --plan as in scrip promotions import. Repeatable." placeholder:"NAME=MEANING" sep:"none"`
	Project  string   `help:"Name or ID of the project of the sale." default:"default" placeholder:"PROJECT"`

	server.BucketSettings
}

const (
	// A rehearsal has other defaults than the benchmarks.
	rehearsalPage        = "rehearsal.html"
	rehearsalConnections = 256
	rehearsalAbandon     = 0.3

	// copyMarker is a file beside the data directory of a copy.
	copyMarker = "REHEARSAL"
)

func (c *benchCmd) isRehearsal() bool { return c.Scenario == bench.Rehearse }

func (c *benchCmd) checkRehearsal() error {
	hasSale := c.Campaign != "" || c.Plan != ""

	switch {
	case !c.isRehearsal() && (hasSale || c.From != ""):
		return fmt.Errorf("--from, --campaign and --plan need the scenario %s", bench.Rehearse)
	case !c.isRehearsal():
		return nil
	case c.From == "":
		return errors.New("--from must name a backup, or the data directory of a stopped server")
	case !hasSale || c.Campaign != "" && c.Plan != "":
		return errors.New("pass either --campaign or --plan")
	case c.Target != "spawn":
		return errors.New("--target: a rehearsal runs only on its own copy of --from")
	}

	return nil
}

// shopCopy is a temporary server with a copy of a shop's data.
type shopCopy struct {
	dir, project string
	child        *child // nil unless it runs
	key          server.Credentials
}

// openRehearsal serves a copy of the shop in which the sale has started.
func (c *benchCmd) openRehearsal(a *app, config *bench.Config) (_ *bench.Target, _ func() error, err error) {
	if err := server.CheckCopyDir(c.From, cmp.Or(c.Dir, os.TempDir())); err != nil {
		return nil, nil, err
	}

	dir, remove, err := c.tempDir()
	if err != nil {
		return nil, nil, err
	}

	shop := &shopCopy{dir: dir, project: c.Project}
	end := func() error { return errors.Join(shop.stop(), remove()) }

	defer func() {
		if err != nil {
			err = errors.Join(err, end())
		}
	}()

	say := func(format string, args ...any) {
		if !a.json {
			a.notef(format, args...)
		}
	}

	say("copying %s to %s", c.From, dir)

	if err := server.CopyData(a.ctx, c.From, shop.data(), c.BucketSettings); err != nil {
		return nil, nil, fmt.Errorf("--from: %w", err)
	}

	if err := os.WriteFile(filepath.Join(dir, copyMarker), nil, 0o600); err != nil {
		return nil, nil, err
	}

	say("starting the copy, which contacts no webhook, mail server, queue or peer")

	if config.Sale, err = shop.openSale(a, rehearsal.Choice{Campaign: c.Campaign, Plan: c.Plan, PlanMap: c.PlanMap}); err != nil {
		return nil, nil, err
	}

	target, release, err := overHTTP(&bench.Target{Name: "copy of " + c.From, Version: a.version, Dir: shop.data(), Durability: syncedLog}, shop.key)
	if err != nil {
		return nil, nil, err
	}

	return target, func() error { return errors.Join(release(), end()) }, nil
}

func (s *shopCopy) data() string { return filepath.Join(s.dir, "data") }

// openSale starts the server. For a later sale it restarts it at that time, so that the other offers of that day apply too.
func (s *shopCopy) openSale(a *app, choice rehearsal.Choice) (*rehearsal.Sale, error) {
	if err := s.start(a, 0); err != nil {
		return nil, err
	}

	api, err := client.New(client.Config{URL: s.key.URL, AppID: s.key.AppID, AppToken: s.key.AppToken})
	if err != nil {
		return nil, err
	}
	defer api.Close()

	sale, err := rehearsal.Open(a.ctx, api, choice)
	if err != nil {
		return nil, err
	}

	now := time.Now()

	start, err := sale.Start(now)
	if err != nil || !start.After(now) {
		return sale, err
	}

	sale.Notes = append(sale.Notes, "the copy's clock was set to the start of the sale, "+start.UTC().Format(time.RFC3339))

	if err := s.stop(); err != nil {
		return nil, err
	}

	return sale, s.start(a, start.Sub(now))
}

func (s *shopCopy) start(a *app, ahead time.Duration) (err error) {
	// A large shop can take long to start, so only the user ends the wait.
	child, first, err := startSelf(a.ctx, filepath.Join(s.dir, "log"), "bench-copy", "--", s.data(), s.project, ahead.String())
	if err != nil {
		return err
	}

	s.child = child

	return json.Unmarshal(first, &s.key)
}

func (s *shopCopy) stop() error {
	running := s.child
	if s.child = nil; running == nil {
		return nil
	}

	return running.stop()
}

// benchCopyCmd serves the copy for a parent bench process. It has no flags, which variables or a file could set.
type benchCopyCmd struct {
	Dir     string        `arg:""`
	Project string        `arg:""`
	Ahead   time.Duration `arg:""`
}

// Run prints the credentials in a line, then serves until a signal.
func (c *benchCopyCmd) Run(a *app) error {
	// Otherwise a mistyped command could take a shop's own node out of its cluster.
	if _, err := os.Stat(filepath.Join(filepath.Dir(c.Dir), copyMarker)); err != nil {
		return fmt.Errorf("%s is not the copy of a rehearsal: %w", c.Dir, err)
	}

	log := slog.New(slog.NewTextHandler(a.err, &slog.HandlerOptions{Level: slog.LevelError}))
	cfg := server.CopyConfig{Dir: c.Dir, Project: c.Project, Ahead: c.Ahead, Version: a.version, Logger: log}

	return server.ServeCopy(a.ctx, cfg, func(key server.Credentials) error { return json.NewEncoder(a.out).Encode(key) })
}
