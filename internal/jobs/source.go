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

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// source reads an import file.
type source struct {
	ctx                   context.Context
	fs                    vfs.FS
	path                  string
	format                string
	zone                  *time.Location
	body                  []byte          // JSON only
	from                  *translatedRows // nil for a generic file
	seen                  headerCache     // nil for a single pass
	collections, segments []string        // referenced by corrections
	// reading is nil for legacy jobs.
	reading *wire.ImportReading
	// variants is ImportParams.Variants.
	variants bool
	// key returns the identifying column or -1. It is set only for non-legacy row jobs.
	key func(header []string) int
	// header maps a documented column name to the file's. It is nil for JSON.
	header func(column string) string
	// ambiguity rejects an ambiguous file, unless its job has already started.
	ambiguity error
	// ignoredLimit is an unsupported limiting field of some JSON row, if any has one.
	ignoredLimit string

	// Analysis state.
	session        *mapping.Talk
	ambiguities    []codefile.Doubt
	lost           []string // columns that caused rejection
	raw            rawRows
	duplicates     *duplicateFinder
	skipped        *skippedCodes
	duplicateLines []int                  // lines whose code also appears in a row skipped by a correction
	exists         func(code string) bool // Asked.Exists
}

// record is a parsed row or its error.
type record struct {
	row  int64
	item *wire.VoucherImport // owned by the receiver, unless bare
	bare bool                // item has only a code and is valid until the next row
	// unseen bounds the size of metadata that was not decoded.
	unseen int
	bad    *wire.FieldError
	code   string // best effort, for invalid rows
	// Used when analyzing tables.
	line      int
	remark    string
	corrected bool
	warning   string // why the value may be misread
	byHand    bool   // targeted by a correction

	losses []wire.ImportLost // terms that would be dropped
}

// openSource verifies the digest (J2) and returns the row count.
func openSource(ctx context.Context, fs vfs.FS, path string, p *ImportParams, zone *time.Location, want catalog.Digest256) (s *source, rows int64, err error) {
	s = &source{ctx: ctx, fs: fs, path: path, format: p.Format, zone: zone, reading: p.Reading}
	if s.reading != nil && s.format == FormatCSV {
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
		// Report corruption before any parse error.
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

// checkDigest enforces J2.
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
	err = read(&contextReader{s.ctx, f})
	return errors.Join(err, f.Close())
}

type contextReader struct {
	ctx context.Context
	in  io.Reader
}

func (u *contextReader) Read(b []byte) (int, error) {
	if err := u.ctx.Err(); err != nil {
		return 0, err
	}
	return u.in.Read(b)
}

func (s *source) countCSV(in io.Reader) (rows int64, err error) {
	codes, err := codefile.NewVoucherCSV(codefile.NewCSVReader(in))
	if err != nil {
		return 0, fileError(err)
	}
	if rows, err = codes.Count(); err != nil {
		return rows, fileError(err)
	}
	if bad := codes.Unclear(); bad != nil {
		s.ambiguity = fileError(bad)
	}
	return rows, nil
}

func fileError(err error) error {
	var bad *codefile.CSVError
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
		return nil, failf(wire.KeyInvalidPayload, "%v", err)
	}
	return text, nil
}

func (s *source) countJSON() (rows int64, err error) {
	if bad := codefile.CheckUnits(s.body); bad != nil {
		s.ambiguity = failf(bad.Key, "%s", bad.Error())
	}
	err = s.each(func(record) error { rows++; return nil })
	return rows, err
}

// each yields rows deterministically in file order, stopping at the first error from yield.
func (s *source) each(yield func(record) error) error {
	if s.format == FormatJSON {
		return s.eachJSON(yield)
	}
	if s.reading != nil {
		return s.table(s.reading, false, func(_ *spreadsheet.Table, codes *codefile.VoucherCSV) error { return s.eachRow(codes, yield) })
	}
	return s.open(func(f io.Reader) error { return s.eachCSV(f, yield) })
}

func (s *source) eachCSV(in io.Reader, yield func(record) error) error {
	lines, err := codefile.NewVoucherCSV(codefile.NewCSVReader(in))
	if err != nil {
		return fileError(err)
	}
	lines.Zone(s.zone)
	return s.eachRow(lines, yield)
}

func (s *source) eachJSON(yield func(record) error) error {
	var stopped error
	err := codefile.DecodeVouchers(s.body, func(i int, item *wire.VoucherImport, bad *wire.FieldError) bool {
		rec := record{row: int64(i) + 1, bad: bad, code: item.Code}
		if bad == nil {
			rec.item = cloneItem(item)
			if item.IgnoredLimit != "" {
				s.ignoredLimit = item.IgnoredLimit
			}
			if s.reading != nil && s.reading.Drops("campaign") {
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

// parsesAsV1 reports whether v1.0.0 parsed every row identically.
func (s *source) parsesAsV1(rules coupon.CodeRules) bool {
	if s.format == FormatCSV {
		known := false
		err := s.open(func(f io.Reader) error {
			lines, err := codefile.NewVoucherCSV(codefile.NewCSVReader(f))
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
			return errOther // v1.0.0 had no discount currency
		}
		if code, err := rules.Parse(rec.item.Code); err == nil && code.Reserved() {
			return errOther // v1.0.0 reserved fewer words
		}
		return nil
	}) == nil
}

// cloneItem copies the memory that the decoder reuses. Strings alias the body, which is retained.
func cloneItem(item *wire.VoucherImport) *wire.VoucherImport {
	clone := *item
	clone.Metadata = slices.Clone(item.Metadata)
	if item.Discount != nil {
		d := *item.Discount
		d.Product.Metadata, d.SKU.Metadata = slices.Clone(d.Product.Metadata), slices.Clone(d.SKU.Metadata)
		d.Units = slices.Clone(d.Units)
		for i := range d.Units {
			u := &d.Units[i]
			u.Product.Metadata, u.SKU.Metadata = slices.Clone(u.Product.Metadata), slices.Clone(u.SKU.Metadata)
		}
		clone.Discount = &d
	}
	if item.Gift != nil {
		g := *item.Gift
		clone.Gift = &g
	}
	if item.LoyaltyCard != nil {
		l := *item.LoyaltyCard
		clone.LoyaltyCard = &l
	}
	if item.CodeConfig != nil {
		c := *item.CodeConfig
		clone.CodeConfig = &c
	}
	return &clone
}
