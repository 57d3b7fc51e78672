package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

type exportCmd struct {
	connection
	Object   string   `arg:"" help:"Data to export: codes (for import on another server), or an object type such as voucher, redemption, customer, voucher_transactions, product or sku."`
	Fields   []string `help:"Columns to export. Defaults to the identifying columns." placeholder:"NAME,…"`
	Campaign string   `help:"Filter by campaign."`
	Filters  string   `help:"Filters, as JSON." placeholder:"JSON"`
	Keep     string   `help:"For voucher with --campaign: export only unassigned codes and reserve them for this purpose, so they are no longer assigned." placeholder:"PURPOSE"`
	Order    string   `help:"Sort field. Prefix with - for descending order." placeholder:"FIELD"`
	Format   string   `help:"csv or jsonl." default:"csv" enum:"csv,jsonl"`
	For      string   `help:"With spreadsheet, text that a spreadsheet would evaluate or alter is prefixed with an apostrophe, which imports remove. Defaults to spreadsheet for files and programs for standard output." enum:",programs,spreadsheet" default:""`
	Output   string   `short:"f" name:"file" help:"Output file, or - for standard output." default:"-" placeholder:"FILE"`
}

// Run creates an export, downloads it and deletes it from the server.
func (c *exportCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	if err := checkWritable(c.Output); err != nil {
		return err
	}
	if c.Object == "codes" {
		return c.codes(a, cl)
	}
	x, err := cl.CreateExport(a.ctx, &wire.ExportCreate{ExportedObject: c.Object, Format: c.Format, KeepCodes: c.Keep != "", Purpose: c.Keep, Parameters: wire.ExportParameters{
		Order: c.Order, Fields: c.Fields, Filters: wire.Raw(c.Filters), CampaignID: c.Campaign}})
	if err != nil {
		return err
	}
	id := x.ID
	ctx, cancel := a.waitContext()
	defer cancel()
	if x, err = cl.WaitExport(ctx, id); err != nil && ctx.Err() != nil {
		return wrapWaitError(ctx, "export", id, err)
	}
	if err == nil && x.Rows == 0 {
		if err := noSuchCampaign(a.ctx, cl, c.Campaign); err != nil {
			return errors.Join(err, cl.DeleteExport(a.ctx, id))
		}
	}
	if err == nil {
		err = saveAs(a, c.Output, func(w io.Writer) error { return cl.Download(a.ctx, x, c.sheet(w)) })
	}
	if err != nil {
		return fmt.Errorf("export %s: %w", id, err)
	}
	if c.Output != "-" && !a.json {
		a.notef("%d rows in %s", x.Rows, c.Output)
	}
	return cl.DeleteExport(a.ctx, id)
}

// sheet adds spreadsheet escaping to w if appropriate.
func (c *exportCmd) sheet(w io.Writer) io.Writer {
	if c.Format == wire.ExportCSV && (c.For == "spreadsheet" || c.For == "" && c.Output != "-") {
		return codefile.NewSheetWriter(w)
	}
	return w
}

// codes exports all codes with every importable column.
func (c *exportCmd) codes(a *app, cl *client.Client) error {
	if len(c.Fields) > 0 || c.Keep != "" || c.Filters != "" || c.Order != "" || c.Format != wire.ExportCSV {
		return usage(errors.New("codes are always exported in full as CSV, without --fields, --filters, --keep, --order or --format. To select columns, export voucher"))
	}
	err := saveAs(a, c.Output, func(w io.Writer) error { return cl.ExportCSV(a.ctx, c.Campaign, c.sheet(w)) })
	if err == nil && c.Output != "-" && !a.json {
		a.notef("Codes in  %s", c.Output)
	}
	return err
}

// checkWritable checks that path is writable before a command has side effects.
func checkWritable(path string) error {
	if path == "" || path == "-" {
		return nil
	}
	f, err := createTempFor(path)
	if err != nil {
		return err
	}
	return errors.Join(f.Close(), os.Remove(f.Name()))
}

// createTempFor creates a temporary file next to path. Errors refer to path.
func createTempFor(path string) (*os.File, error) {
	if about, err := os.Stat(path); err == nil && about.IsDir() {
		return nil, usage(fmt.Errorf("%s is a directory: specify a file", path))
	}
	f, err := os.CreateTemp(filepath.Dir(path), filepath.Base(path)+server.TempSuffix+"*")
	var failed *os.PathError
	if errors.As(err, &failed) {
		return nil, usage(fmt.Errorf("write %s: %w", path, failed.Err))
	}
	return f, err
}

// saveAs writes path atomically, or stdout if path is "-".
func saveAs(a *app, path string, write func(io.Writer) error) error {
	if path == "-" {
		return write(a.out)
	}
	f, err := createTempFor(path)
	if err != nil {
		return err
	}
	err = write(f)
	if err = errors.Join(err, f.Close()); err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return nil
}
