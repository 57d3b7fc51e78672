package jobs

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// source is the file of an import.
type source struct {
	ctx                   context.Context
	fs                    vfs.FS
	path                  string
	format                string
	zone                  *time.Location // in which a date is a day
	body                  []byte         // of a JSON file, whole
	from                  *translated    // the rows of another system's file, else nil
	seen                  headersSeen    // nil where the file is read once
	collections, segments []string       // that corrections name
	// how the file is read; nil for a job that an earlier version began.
	how *wire.ImportReading
	// key finds the column that names the objects of a job by rows; -1 for none. It is nil for
	// other jobs, and for one that an earlier version began.
	key func(header []string) int
	// header is what the table that is being read calls a column of the docs; nil for a list in JSON.
	header func(column string) string
	// unclear is why nobody can say what the file means. One that was begun is finished as it was.
	unclear error
	// droppedPIN is set once dropLegacyPIN has changed a row.
	droppedPIN bool
	// ignoredLimit is an unsupported limiting field of some JSON row, if any has one.
	ignoredLimit string

	// talk is what is asked about a table that is studied, doubts what its last reading has left open, and watched its rows.
	talk    *mapping.Talk
	doubts  []wire.Doubt
	lost    []string // the columns for which it was refused
	watched watched
	twice   *twice
	leftOut *leftOut
	twins   []int                  // the lines whose codes stand in a row that a correction leaves out, too
	exists  func(code string) bool // Asked.Exists
}

// record is one row of a file: an item, or what is wrong with it.
type record struct {
	row  int64
	item *wire.VoucherImport // the receiver's, unless it is bare
	bare bool                // the item is a code and nothing else, and good until the next row
	// unseen is how long the metadata is at most that the item lacks, since nobody looks at it.
	unseen int
	bad    *wire.FieldError
	code   string // of a bad one, as far as it could be read
	// Of a table that is studied: where the row begins, what its remarks say, and whether the request corrects it.
	line      int
	remark    string
	corrected bool
	doubt     string // why its code may be worth something else than the list means
	byHand    bool   // a correction names it

	loses []wire.ImportLost // all that its code would come without
}

// openSource reads the file through once: its digest must be the one that was
// acknowledged (J2), and the number of rows is what the job is asked for.
func openSource(ctx context.Context, fs vfs.FS, path string, p *ImportParams, zone *time.Location, want catalog.Digest256) (s *source, rows int64, err error) {
	s = &source{ctx: ctx, fs: fs, path: path, format: p.Format, zone: zone, how: p.Reading}
	if s.how != nil && s.format == FormatCSV {
		return s, p.Rows, s.checkDigest(want)
	}
	hash := sha256.New()
	err = s.open(func(f io.Reader) error {
		in := io.TeeReader(f, hash)
		var countErr error
		switch s.format {
		case FormatCSV:
			rows, countErr = s.countCSV(in)
		case FormatJSON:
			s.body, countErr = readBounded(in)
		default:
			return failf(wire.KeyInternalError, "files of format %q cannot be imported", s.format)
		}
		// The digest first: of a damaged file nothing else is worth telling.
		if _, err := io.Copy(io.Discard, in); err != nil {
			return fmt.Errorf("read the spooled file: %w", err)
		}
		if catalog.Digest256(hash.Sum(nil)) != want {
			return failf(wire.KeyInternalError, "the spooled file is not the one that was uploaded: its digest differs")
		}
		return countErr
	})
	if err == nil && s.format == FormatJSON {
		rows, err = s.countJSON()
	}
	if err == nil && rows > RowsMax {
		err = failf(wire.KeyPayloadTooLarge, "the file has %d rows, above %d", rows, RowsMax)
	}
	return s, rows, err
}

// checkDigest reads the file through once (J2).
func (s *source) checkDigest(want catalog.Digest256) error {
	return s.open(func(f io.Reader) error {
		hash := sha256.New()
		if _, err := io.Copy(hash, f); err != nil {
			return fmt.Errorf("read the spooled file: %w", err)
		}
		if catalog.Digest256(hash.Sum(nil)) != want {
			return failf(wire.KeyInternalError, "the spooled file is not the one that was uploaded: its digest differs")
		}
		return nil
	})
}

func (s *source) open(read func(io.Reader) error) error {
	f, err := s.fs.Open(s.path, vfs.SequentialReadsOption)
	if errors.Is(err, os.ErrNotExist) {
		return failf(wire.KeyInternalError, "the spooled file is missing: upload it again")
	}
	if err != nil {
		return fmt.Errorf("open the spooled file: %w", err)
	}
	err = read(&untilDone{s.ctx, f})
	return errors.Join(err, f.Close())
}

// untilDone ends a long read when the runner is closed.
type untilDone struct {
	ctx context.Context
	in  io.Reader
}

func (u *untilDone) Read(b []byte) (int, error) {
	if err := u.ctx.Err(); err != nil {
		return 0, err
	}
	return u.in.Read(b)
}

// countCSV counts the rows. A *failure is about the file as a whole.
func (s *source) countCSV(in io.Reader) (rows int64, err error) {
	codes, err := wire.NewVoucherCSV(wire.NewCSVReader(in))
	if err != nil {
		return 0, fileError(err)
	}
	if rows, err = codes.Count(); err != nil {
		return rows, fileError(err)
	}
	if bad := codes.Unclear(); bad != nil {
		s.unclear = fileError(bad)
	}
	return rows, nil
}

func fileError(err error) error {
	var bad *wire.CSVError
	if errors.As(err, &bad) {
		return failf(wire.KeyInvalidPayload, "%v", err)
	}
	return fmt.Errorf("read the spooled file: %w", err)
}

func readBounded(in io.Reader) ([]byte, error) {
	body, err := io.ReadAll(io.LimitReader(in, JSONBytesMax+1))
	if err != nil {
		return nil, fmt.Errorf("read the spooled file: %w", err)
	}
	if len(body) > JSONBytesMax {
		return nil, failf(wire.KeyPayloadTooLarge, "a JSON file has at most %d bytes; CSV may be larger", JSONBytesMax)
	}
	text, err := spreadsheet.UTF8(body)
	if err != nil {
		return body, nil // who reads it says what is wrong
	}
	return text, nil
}

func (s *source) countJSON() (rows int64, err error) {
	if bad := wire.CheckUnits(s.body); bad != nil {
		s.unclear = failf(bad.Key, "%s", bad.Error())
	}
	err = s.each(func(record) error { rows++; return nil })
	return rows, err
}

// each hands out the rows in the order of the file, the same each time. An error
// of yield ends the walk and is returned.
func (s *source) each(yield func(record) error) error {
	if s.format == FormatJSON {
		return s.eachJSON(yield)
	}
	if s.how != nil {
		return s.table(s.how, false, func(_ *spreadsheet.Table, codes *wire.VoucherCSV) error { return s.eachRow(codes, yield) })
	}
	return s.open(func(f io.Reader) error { return s.eachCSV(f, yield) })
}

func (s *source) eachCSV(in io.Reader, yield func(record) error) error {
	lines, err := wire.NewVoucherCSV(wire.NewCSVReader(in))
	if err != nil {
		return fileError(err)
	}
	lines.Zone(s.zone)
	return s.eachRow(lines, yield)
}

func (s *source) eachJSON(yield func(record) error) error {
	var stopped error
	err := wire.DecodeVouchers(s.body, func(i int, item *wire.VoucherImport, bad *wire.FieldError) bool {
		rec := record{row: int64(i) + 1, bad: bad, code: item.Code}
		if bad == nil {
			rec.item = keep(item)
			s.dropLegacyPIN(rec.item)
			if item.IgnoredLimit != "" {
				s.ignoredLimit = item.IgnoredLimit
			}
			if s.how != nil && s.how.Drops("campaign") {
				rec.item.Campaign, rec.item.CampaignID = "", ""
			}
		}
		if stopped = s.ctx.Err(); stopped == nil {
			stopped = yield(rec)
		}
		return stopped == nil
	})
	var list *wire.FieldError
	if errors.As(err, &list) {
		return failf(list.Key, "%s", list.Error())
	}
	return errors.Join(err, stopped)
}

// readAsFirst reports that the first release read every row as this one does.
func (s *source) readAsFirst(rules coupon.CodeRules) bool {
	if s.format == FormatCSV {
		known := false
		err := s.open(func(f io.Reader) error {
			lines, err := wire.NewVoucherCSV(wire.NewCSVReader(f))
			known = err == nil && lines.AsFirst()
			return err
		})
		if err != nil || !known {
			return false
		}
	}
	errOther := errors.New("a row is rejected")
	return s.each(func(rec record) error {
		if rec.bad != nil {
			return errOther
		}
		if d := rec.item.Discount; s.format == FormatCSV && d != nil && d.Currency != "" {
			return errOther // it took no currency beside a discount
		}
		if code, err := rules.Parse(rec.item.Code); err == nil && code.Reserved() {
			return errOther // it reserved fewer words
		}
		return nil
	}) == nil
}

// keep copies what the decoder lends until the next item. Strings lie in the
// body, which stays.
func keep(item *wire.VoucherImport) *wire.VoucherImport {
	own := *item
	own.Metadata = slices.Clone(item.Metadata)
	if item.Discount != nil {
		d := *item.Discount
		d.Product.Metadata, d.SKU.Metadata = slices.Clone(d.Product.Metadata), slices.Clone(d.SKU.Metadata)
		d.Units = slices.Clone(d.Units)
		for i := range d.Units {
			u := &d.Units[i]
			u.Product.Metadata, u.SKU.Metadata = slices.Clone(u.Product.Metadata), slices.Clone(u.SKU.Metadata)
		}
		own.Discount = &d
	}
	if item.Gift != nil {
		g := *item.Gift
		own.Gift = &g
	}
	if item.LoyaltyCard != nil {
		l := *item.LoyaltyCard
		own.LoyaltyCard = &l
	}
	if item.CodeConfig != nil {
		c := *item.CodeConfig
		own.CodeConfig = &c
	}
	return &own
}
