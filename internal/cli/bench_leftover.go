package cli

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/server"
)

// checkWriteConsent requires explicit consent before writing to an existing server.
func (c *benchCmd) checkWriteConsent(config *bench.Config) error {
	if err := c.checkAddress(); err != nil || c.WritesToThisServer {
		return err
	}
	plan, err := bench.Planned(config)
	if err != nil {
		return usage(err)
	}
	cards := ""
	if plan.Balance > 0 {
		cards = fmt.Sprintf(" (gift cards totalling %s, if that is the project's currency)", formatMoney(plan.Balance, "USD"))
	}
	products := ""
	if plan.Products > 0 {
		products = fmt.Sprintf(", products with their SKUs: %d", plan.Products)
	}
	return usage(fmt.Errorf("--target: nothing was sent. The benchmark would write to %s: campaigns: %d, codes: %d%s%s, and as many redemptions as time allows, which "+
		"stay in its history permanently. To allow this, add --writes-to-this-server. Without --target, bench starts a temporary server",
		c.Target, plan.Campaigns, plan.Codes, cards, products))
}

// leftoverTimeout limits the leftover lookup, which runs even after an interrupt.
const leftoverTimeout = time.Minute

// leftover returns the benchmark data left on an existing server, or nil.
func (c *benchCmd) leftover(a *app, t *bench.Target) *bench.Leftover {
	if c.isEphemeral() {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(a.ctx), leftoverTimeout)
	defer cancel()
	name := bench.Name(c.Seed)
	cl, err := c.cleaner(t)
	if err == nil {
		defer cl.Close()
		var left *bench.Leftover
		if left, err = bench.FindLeftover(ctx, cl, name); err == nil {
			left.Delete = c.cleanupCommand(a, name)
			if isEmptyLeftover(left) {
				return nil
			}
			return left
		}
	}
	a.notef("Cannot list the benchmark data left on %s: %s\nTo clean up: %s", c.Target, server.OneLine(err.Error()), c.cleanupCommand(a, name))
	return nil
}

func (c *benchCmd) cleaner(t *bench.Target) (*client.Client, error) {
	return client.New(client.Config{URL: c.Target, AppID: t.Key.AppID, AppToken: t.Key.AppToken, UserAgent: "scrip-bench"})
}

// cleanupCommand returns the cleanup command with this run's connection flags, but no token.
func (c *benchCmd) cleanupCommand(a *app, name string) string {
	words := []string{"scrip bench --delete", name, "--target", server.ShellQuote(c.Target)}
	if c.Data != "" && onCommandLine(a.parsed, "data") {
		words = append(words, "--data", server.ShellQuote(c.Data))
	}
	if onCommandLine(a.parsed, "app-id") {
		words = append(words, "--app-id", server.ShellQuote(c.AppID))
	}
	if onCommandLine(a.parsed, "app-token") {
		token := "@FILE"
		if c.AppToken.IsFile() {
			token = server.ShellQuote(string(c.AppToken))
		}
		words = append(words, "--app-token="+token)
	}
	return strings.Join(words, " ")
}

// offerCleanup reports leftover data and offers to delete it.
func (c *benchCmd) offerCleanup(a *app, t *bench.Target, left *bench.Leftover) error {
	if left == nil {
		return nil
	}
	a.notef("\nBenchmark data left on %s, with the name prefix %s: %s", c.Target, left.Name, describeLeftover(left))
	if left.Codes > 0 && !c.Retailer {
		a.notef("Its codes are valid for real orders until you delete them.")
	}
	if !a.confirm("Delete everything except the redemptions, which are permanent?") {
		a.notef("To delete everything except the redemptions, which are permanent: %s", left.Delete)
		return nil
	}
	return c.remove(a, t, left)
}

// confirm prompts for confirmation. It returns false if non-interactive or interrupted.
func (a *app) confirm(question string) bool {
	if a.stdin == nil || a.json || a.ctx.Err() != nil {
		return false
	}
	text, _ := a.prompt(question + " [y/N] ")
	return text == "y" || text == "yes"
}

// delete removes an earlier benchmark's data.
func (c *benchCmd) delete(a *app) error {
	if c.isEphemeral() {
		return usage(errors.New("--delete: set --target to a server URL; temporary servers leave no data"))
	}
	t, release, err := c.connect(a)
	if err != nil {
		return err
	}
	cl, err := c.cleaner(t)
	if err != nil {
		return errors.Join(usage(err), release())
	}
	defer cl.Close()
	left, err := bench.FindLeftover(a.ctx, cl, c.Delete)
	switch {
	case err != nil:
	case isEmptyLeftover(left):
		a.notef("%s has no campaign whose name begins with %s", c.Target, left.Name)
	default:
		err = c.remove(a, t, left)
	}
	return errors.Join(err, release())
}

// remove deletes leftovers and reports those that are permanent.
func (c *benchCmd) remove(a *app, t *bench.Target, left *bench.Leftover) error {
	cl, err := c.cleaner(t)
	if err != nil {
		return err
	}
	defer cl.Close()
	a.notef("Deleting from %s: campaigns: %d, codes: %d, customers: %d", c.Target, left.Campaigns, left.Codes, left.Customers)
	if left.CatalogObjects > 0 {
		a.notef("Also deleting products and other catalog objects: %d", left.CatalogObjects)
	}
	if err := left.Remove(a.ctx, cl); err != nil {
		return fmt.Errorf("deletion is incomplete: %w; to resume: %s", err, c.cleanupCommand(a, left.Name))
	}
	a.notef("Deleted. Redemptions and rollbacks stay in lists and events: %d", left.Redemptions)
	if len(left.Owed) > 0 {
		a.notef("The gift card balances are no longer outstanding: scrip liability excludes them from Closing, but still counts them in Issued, Redeemed and Deleted.")
	}
	return nil
}

func isEmptyLeftover(l *bench.Leftover) bool { return l.Campaigns == 0 && l.CatalogObjects == 0 }

func describeLeftover(l *bench.Leftover) string {
	parts := []string{fmt.Sprintf("campaigns: %d, codes: %d, customers: %d, redemptions and rollbacks: %d", l.Campaigns, l.Codes, l.Customers, l.Redemptions)}
	if l.CatalogObjects > 0 {
		parts = append(parts, fmt.Sprintf("products and other catalog objects: %d", l.CatalogObjects))
	}
	for _, currency := range slices.Sorted(maps.Keys(l.Owed)) {
		parts = append(parts, "gift card liability: "+formatMoney(l.Owed[currency], currency))
	}
	return strings.Join(parts, ", ")
}
