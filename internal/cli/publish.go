package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"os"
	"slices"
	"sync"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	lists "github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

type publishCmd struct {
	connection
	Campaign  string   `required:"" help:"Name or ID of the campaign to assign codes from."`
	Customers []string `arg:"" optional:"" help:"Customer source IDs."`
	Segment   string   `help:"Assign a code to every customer in this segment (name or ID)." placeholder:"SEGMENT"`
	From      string   `help:"Assign a code to every customer in this file, in the format of scrip customers import." placeholder:"FILE"`
	CSV       string   `name:"csv" help:"Write customers and their codes to this file; - is stdout." default:"-" placeholder:"OUT"`
	For       string   `help:"File consumer. With spreadsheet, text that a spreadsheet would evaluate or alter is prefixed with an apostrophe." enum:"programs,spreadsheet" default:"programs"`
}

const (
	// publishConcurrency is the number of concurrent requests, which can share a disk write.
	publishConcurrency = 32
	// publishFailuresShown bounds the messages about customers who got no code.
	publishFailuresShown = 20
	// pipedBytesMax bounds a list that is held in memory: a million customers.
	pipedBytesMax = 64 << 20
)

type publishReport struct {
	Published int64  `json:"published"`
	Before    int64  `json:"published_before"` // customers who already had a code
	Failed    int64  `json:"failed"`
	CSV       string `json:"csv,omitempty"`
}

// Run assigns a code to each customer who lacks one, so it can be rerun after a crash or when the
// segment grows.
func (c *publishCmd) Run(a *app) error {
	if c.CSV == "-" && a.json {
		return usage(errors.New("--csv - and -o json would both write to stdout: specify a file"))
	}
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	out, done, err := c.output(a)
	if err != nil {
		return err
	}
	if c.For == "spreadsheet" {
		out = codefile.NewSheetWriter(out)
	}
	report, err := c.publish(a, cl, out)
	if err = errors.Join(err, done(err == nil)); err != nil {
		return err
	}
	if c.CSV != "-" {
		report.CSV = c.CSV
		err = a.show(report, func(t *table) {
			t.field("Published", report.Published)
			t.field("Already assigned", report.Before)
			t.field("Failed", report.Failed)
			t.field("Codes file", report.CSV)
		})
	}
	if err == nil && report.Failed > 0 {
		return errPartialFailure
	}
	return err
}

// output opens the --csv destination. The returned function commits or discards it atomically.
func (c *publishCmd) output(a *app) (io.Writer, func(complete bool) error, error) {
	if c.CSV == "-" {
		return a.out, func(bool) error { return nil }, nil
	}
	f, err := createTempFor(c.CSV)
	if err != nil {
		return nil, nil, fmt.Errorf("--csv: %w", err)
	}
	return f, func(complete bool) error {
		if err := f.Close(); err != nil || !complete {
			return errors.Join(err, os.Remove(f.Name()))
		}
		return os.Rename(f.Name(), c.CSV)
	}, nil
}

func (c *publishCmd) publish(a *app, cl *client.Client, to io.Writer) (r publishReport, err error) {
	w := csvout.NewWriter(to, "customer", "code")
	defer w.Flush()
	if err := w.Write([]string{"customer", "code"}); err != nil {
		return r, err
	}
	for some, err := range c.batches(a.ctx, cl) {
		if err != nil {
			return r, err
		}
		got, errs := make([]*wire.Publication, len(some)), make([]error, len(some))
		var all sync.WaitGroup
		for i := range some {
			all.Go(func() {
				got[i], errs[i] = cl.Publish(a.ctx, &wire.PublicationCreate{Customer: &some[i], Campaign: &wire.PublishedCampaign{Name: c.Campaign}, JoinOnce: true})
			})
		}
		all.Wait()
		for i := range some {
			switch {
			case errs[i] != nil && client.KeyOf(errs[i]) == "": // the request could not be sent
				return r, errs[i] // later requests would fail too
			case errs[i] != nil:
				if r.Failed++; r.Failed <= publishFailuresShown {
					a.notef("scrip: %s: %v", customerLabel(&some[i]), errs[i])
				}
				continue
			case got[i].Replayed:
				r.Before++
			default:
				r.Published++
			}
			if err := w.Write([]string{customerLabel(&some[i]), got[i].Voucher.Code}); err != nil {
				return r, err
			}
		}
	}
	w.Flush()
	return r, w.Error()
}

func customerLabel(c *wire.Customer) string {
	for _, name := range []string{c.SourceID, c.Email, c.Phone} {
		if name != "" {
			return name
		}
	}
	return c.ID
}

// batches yields customers in groups of publishConcurrency.
func (c *publishCmd) batches(ctx context.Context, cl *client.Client) iter.Seq2[[]wire.Customer, error] {
	return func(yield func([]wire.Customer, error) bool) {
		some := make([]wire.Customer, 0, publishConcurrency)
		for customer, err := range c.allCustomers(ctx, cl) {
			if err != nil {
				yield(nil, err)
				return
			}
			if some = append(some, customer); len(some) == publishConcurrency {
				if !yield(some, nil) {
					return
				}
				some = some[:0]
			}
		}
		if len(some) > 0 {
			yield(some, nil)
		}
	}
}

// allCustomers yields customers from the arguments, then the file, then the segment.
func (c *publishCmd) allCustomers(ctx context.Context, cl *client.Client) iter.Seq2[wire.Customer, error] {
	return func(yield func(wire.Customer, error) bool) {
		if len(c.Customers) == 0 && c.From == "" && c.Segment == "" {
			yield(wire.Customer{}, usage(errors.New("specify customers as arguments, with --from or with --segment")))
			return
		}
		for _, id := range c.Customers {
			if !yield(wire.Customer{SourceID: id}, nil) {
				return
			}
		}
		if c.From != "" && !c.eachInFile(yield) || c.Segment == "" {
			return
		}
		segment, err := cl.Segment(ctx, c.Segment)
		if err != nil {
			yield(wire.Customer{}, err)
			return
		}
		q := client.CustomerQuery{Page: client.Page{Limit: 100, Order: "created_at"}, Segment: segment.ID}
		for more := true; more; {
			list, err := cl.Customers(ctx, q)
			if err != nil {
				yield(wire.Customer{}, err)
				return
			}
			for i := range list.Data {
				if !yield(wire.Customer{ID: list.Data[i].ID, SourceID: list.Data[i].SourceID}, nil) {
					return
				}
			}
			q.Cursor, more = list.NextCursor, list.HasMore
		}
	}
}

func (c *publishCmd) eachInFile(yield func(wire.Customer, error) bool) (more bool) {
	f, err := os.Open(c.From)
	if err != nil {
		return yield(wire.Customer{}, usage(fmt.Errorf("--from: %w", err)))
	}
	defer f.Close()
	rows, err := customersIn(f)
	if err != nil {
		return yield(wire.Customer{}, usage(fmt.Errorf("--from %s: %w", c.From, err)))
	}
	header := rows.Header()
	if !namesCustomers(header) {
		return yield(wire.Customer{}, usage(fmt.Errorf("--from %s: the first line has none of the columns source_id, email and phone", c.From)))
	}
	columns := fieldnames.Customers.Of(header)
	for {
		row, err := rows.Read()
		if errors.Is(err, io.EOF) {
			return true
		}
		if err != nil {
			return yield(wire.Customer{}, usage(fmt.Errorf("--from %s: %w", c.From, err)))
		}
		customer, err := customerOf(columns, row)
		if err != nil {
			return yield(wire.Customer{}, usage(fmt.Errorf("--from %s: line %d: %w", c.From, rows.Line(), err)))
		}
		if !yield(customer, nil) {
			return false
		}
	}
}

// customerOf parses a row as a customer import does.
func customerOf(columns []fieldnames.Column, row []string) (wire.Customer, error) {
	values := map[string]any{}
	for i, cell := range row[:min(len(row), len(columns))] {
		cell = fieldnames.Cell(cell)
		if problem := fieldnames.CheckIdentifier(columns[i].Member, cell); problem != "" {
			return wire.Customer{}, fmt.Errorf("%s is %q, which %s", columns[i].Member, cell, problem)
		}
		values[columns[i].MemberOf(cell)] = cell
	}
	fieldnames.JoinName(values)
	text := func(member string) string {
		cell, _ := values[member].(string)
		return cell
	}
	customer := wire.Customer{SourceID: text("source_id"), Email: text("email"), Phone: text("phone"), Name: text("name")}
	if customer.SourceID+customer.Email+customer.Phone == "" {
		customer.ID = text("id")
	}
	return customer, nil
}

// customersIn opens a customer list. Piped input is buffered in memory.
func customersIn(f *os.File) (*lists.Table, error) {
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	o := lists.Options{IsHeader: namesCustomers}
	if info.Mode().IsRegular() {
		return lists.Open(f, info.Size(), o)
	}
	all, err := io.ReadAll(io.LimitReader(f, pipedBytesMax+1))
	if err == nil && len(all) > pipedBytesMax {
		err = fmt.Errorf("the file exceeds %d bytes", pipedBytesMax)
	}
	if err != nil {
		return nil, err
	}
	return lists.Open(bytes.NewReader(all), int64(len(all)), o)
}

func namesCustomers(header []string) bool {
	return slices.ContainsFunc(fieldnames.Customers.Of(header), func(c fieldnames.Column) bool {
		return slices.Contains([]string{"source_id", "email", "phone"}, c.Member)
	})
}
