package cli

import (
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

type liabilityCmd struct {
	connection
	Campaign string   `help:"Filter by campaign name or ID." placeholder:"NAME"`
	From     timeFlag `help:"Start date (2026-11-01) or time. Defaults to before the first card was issued." placeholder:"TIME"`
	To       timeFlag `help:"End date or time, exclusive. Defaults to now." placeholder:"TIME"`
	Cards    string   `help:"Write each card's closing balance to this CSV file, escaped for spreadsheets. Use - for unescaped standard output." placeholder:"FILE"`
}

// Run prints the outstanding gift card liability and its movements.
func (c *liabilityCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	if c.Cards != "" {
		q := client.OwedCardsQuery{Campaign: c.Campaign, To: wire.Time(c.To), ForSpreadsheet: c.Cards != "-"}
		if err := saveAs(a, c.Cards, func(w io.Writer) error { return cl.OwedCardsCSV(a.ctx, q, w) }); err != nil || c.Cards == "-" {
			return err
		}
	}
	liability, err := cl.Liability(a.ctx, client.LiabilityQuery{Campaign: c.Campaign, From: wire.Time(c.From), To: wire.Time(c.To)})
	if err != nil {
		return err
	}
	return a.show(liability, func(t *table) { showLiability(t, liability) })
}

// showLiability prints one column per currency, summing to Closing, with a breakdown by origin
// unless all funds were sold.
func showLiability(t *table, liability *wire.Liability) {
	if len(liability.Data) == 0 {
		t.row("No outstanding liability or transactions.")
	}
	for _, row := range []struct {
		name   string
		amount func(*wire.CurrencyLiability) int64
	}{
		{"Opening", func(l *wire.CurrencyLiability) int64 { return l.Opening }},
		{"Issued", func(l *wire.CurrencyLiability) int64 { return l.Issued }},
		{"Added", func(l *wire.CurrencyLiability) int64 { return l.Added }},
		{"Removed", func(l *wire.CurrencyLiability) int64 { return -l.Removed }},
		{"Redeemed", func(l *wire.CurrencyLiability) int64 { return -l.Redeemed }},
		{"Refunded", func(l *wire.CurrencyLiability) int64 { return l.Refunded }},
		{"Deleted", func(l *wire.CurrencyLiability) int64 { return -l.Deleted }},
		{"Closing", func(l *wire.CurrencyLiability) int64 { return l.Closing }},
	} {
		liabilityRow(t, liability, row.name, "", row.amount)
		if row.name == "Issued" || row.name == "Closing" {
			for _, origin := range originsOf(liability) {
				liabilityRow(t, liability, "  "+strings.ToLower(strings.ReplaceAll(origin, "_", " ")), origin, row.amount)
			}
		}
	}
	t.blank()
	t.field("From", liability.From)
	t.field("To", liability.To)
	t.field("As of", liability.AsOf)
}

// liabilityRow prints amounts for one origin, or all if origin is empty.
func liabilityRow(t *table, liability *wire.Liability, name, origin string, amount func(*wire.CurrencyLiability) int64) {
	cells := []any{name}
	for _, l := range liability.Data {
		if origin != "" {
			i := slices.IndexFunc(liability.Origins, func(o wire.OriginLiability) bool { return o.Origin == origin && o.Currency == l.Currency })
			if l = (wire.CurrencyLiability{Currency: l.Currency}); i >= 0 {
				l = liability.Origins[i].CurrencyLiability
			}
		}
		cells = append(cells, formatMoney(amount(&l), l.Currency))
	}
	if len(cells) > 1 {
		t.row(cells...)
	}
}

// originsOf lists the origins of funds, or nil if all were sold.
func originsOf(liability *wire.Liability) (origins []string) {
	for _, origin := range []string{wire.OriginSold, wire.OriginGiven, wire.OriginGoodwill, wire.OriginBrought} {
		if slices.ContainsFunc(liability.Origins, func(o wire.OriginLiability) bool { return o.Origin == origin }) {
			origins = append(origins, origin)
		}
	}
	if len(origins) == 1 && origins[0] == wire.OriginSold {
		return nil
	}
	return origins
}
