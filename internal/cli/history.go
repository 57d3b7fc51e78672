package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/scrip-engine/scrip/internal/importer/orders"
	rows "github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

type historyCmd struct {
	Import historyImportCmd `cmd:"" help:"Import past orders and redemptions from another system. Import your codes first."`
}

type historyImportCmd struct {
	listFlags
	File      string `arg:"" help:"CSV or .xlsx file of orders or redemptions from Shopify, WooCommerce, Magento, Stripe, Voucherify or your own system."`
	Dates     string `help:"Date order, if the file is ambiguous: dmy or mdy." enum:",dmy,mdy" default:""`
	Customers string `help:"For Voucherify orders: the customer export, with id and source_id." placeholder:"FILE"`
}

// Run uploads the file and waits for the job. A rerun adds only missing rows.
func (c *historyImportCmd) Run(a *app) (err error) {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	file, err := openRows(c.File)
	if err != nil {
		return usage(err)
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	sent := io.ReadSeeker(file)
	if c.Customers != "" {
		if sent, err = c.withCustomers(); err != nil {
			return usage(err)
		}
	}
	command := "scrip history import " + quoted(c.File)
	for _, flag := range [...][2]string{{"dates", c.Dates}, {"customers", c.Customers}} {
		if flag[1] != "" {
			command += " --" + flag[0] + " " + quoted(flag[1])
		}
	}
	hints := func() wire.ImportHints { return wire.ImportHints{Dates: c.Dates, Answers: c.Answers, Map: c.Map} }
	try := dryRunFunc(func() (*wire.ImportReport, error) { return cl.TryHistory(a.ctx, sent, hints()) }).from(sent)
	return c.importRows(a, cl, try, command, c.File, func() (*wire.Accepted, error) { return cl.ImportHistory(a.ctx, sent, hints()) })
}

// withCustomers joins the file with the shop's customer IDs.
func (c *historyImportCmd) withCustomers() (io.ReadSeeker, error) {
	var tables [2]*rows.Table
	for i, path := range [...]string{c.File, c.Customers} {
		text, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		if tables[i], err = rows.Open(bytes.NewReader(text), int64(len(text)), rows.Options{}); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
	}
	var out bytes.Buffer
	err := orders.AddCustomers(&out, tables[0], tables[1])
	return bytes.NewReader(out.Bytes()), err
}
