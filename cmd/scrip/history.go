package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/scrip-engine/scrip/internal/pastorders"
	rows "github.com/scrip-engine/scrip/internal/table"
	"github.com/scrip-engine/scrip/wire"
)

type historyCmd struct {
	Import historyImportCmd `cmd:"" help:"Write down what customers ordered and redeemed before you moved here. Import your codes first."`
}

type historyImportCmd struct {
	connection
	File      string `arg:"" help:"Orders or redemptions as Shopify, WooCommerce, Magento, Stripe or Voucherify export them, or a list of your own: CSV or .xlsx."`
	DryRun    bool   `help:"Show how the file is understood and what would come of it. Nothing is changed."`
	Dates     string `help:"The order of the numbers in dates, if the file does not tell: dmy or mdy." enum:",dmy,mdy" default:""`
	Answers   string `help:"Answers to the questions about the file, such as 4821b-0937a. A terminal asks for those that are missing."`
	Customers string `help:"For the orders of Voucherify: its export of customers, with id and source_id." placeholder:"FILE"`
}

// Run uploads the file and follows the job. The same file again adds only what is missing.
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
	try := trial(func(answers string) (*wire.ImportReport, error) {
		return cl.TryHistory(a.ctx, sent, wire.ImportHints{Dates: c.Dates, Answers: answers})
	}).from(sent)
	if c.DryRun {
		return tryRows(a, try, c.Answers, command+" --dry-run")
	}
	return importAsking(a, cl, try, c.Answers, command, c.File, func(answers string) (*wire.Accepted, error) {
		return cl.ImportHistory(a.ctx, sent, wire.ImportHints{Dates: c.Dates, Answers: answers})
	})
}

// withCustomers is the file with the shop's own ids of its customers.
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
	err := pastorders.AddCustomers(&out, tables[0], tables[1])
	return bytes.NewReader(out.Bytes()), err
}
