package bench

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/wire"
)

// Set is a campaign with a range of codes. Each run has its own, to isolate its audit.
type Set struct {
	Campaign string
	First    uint64
	Count    uint64
	// Limit is the redemption limit per code; 0 is unlimited.
	Limit int64
	// Balance makes the codes gift cards.
	Balance int64

	oncePerCustomer bool
	units           unitSale            // zero unless the campaign limits units
	terms           *retailer.CodeTerms // nil unless the codes are the retailer's
}

// importCodes keeps an upload within the server's size and time limits.
const importCodes = 10_000_000

func (s *Set) campaign() *wire.CampaignCreate {
	voucher := &wire.CampaignVoucher{Type: wire.VoucherDiscount,
		Discount: &wire.Discount{Type: wire.DiscountPercent, PercentOff: wire.Some[wire.Percent](1000)}}
	req := &wire.CampaignCreate{Name: s.Campaign, CampaignType: wire.CampaignDiscountCoupons, Voucher: voucher}
	if s.Balance > 0 {
		voucher.Type, voucher.Discount = wire.VoucherGift, nil
		voucher.Gift = &wire.Gift{Amount: wire.Some(s.Balance)}
		req.CampaignType = wire.CampaignGiftVouchers
	}
	voucher.Redemption.Quantity = wire.Cleared[int64]()
	if s.Limit > 0 {
		voucher.Redemption.Quantity = wire.Some(s.Limit)
	}
	if s.oncePerCustomer {
		voucher.Redemption.PerCustomer = wire.Some[int64](1)
	}
	if s.units.total > 0 {
		s.units.configure(req)
	}
	if s.terms != nil {
		s.terms.Apply(req)
	}
	return req
}

func (s *Set) create(ctx context.Context, a Admin) error {
	if err := a.CreateCampaign(ctx, s.campaign()); err != nil {
		return fmt.Errorf("create campaign %s: %w", s.Campaign, err)
	}
	return nil
}

// fill imports the set's codes and reports progress to seen, if non-nil.
func (s *Set) fill(ctx context.Context, a Admin, codes Codes, seen func(done uint64)) error {
	for done := uint64(0); done < s.Count; {
		n := min(importCodes, s.Count-done)
		result, err := a.Import(ctx, s.Campaign, codes.csv(s.First+done, n))
		if err != nil {
			return fmt.Errorf("import into %s: %w", s.Campaign, err)
		}
		if result == nil || result.FailedCount > 0 || result.DoneCount != int64(n) {
			return fmt.Errorf("import into %s: fewer than %d codes were created: %+v", s.Campaign, n, result)
		}
		done += n
		if seen != nil {
			seen(done)
		}
	}
	return nil
}

// csv returns a file with the codes of n indexes from first on.
func (c Codes) csv(first, n uint64) io.Reader {
	return bufio.NewReaderSize(&csvFile{codes: c, next: first, end: first + n, rest: []byte("Code\n")}, csvBufferBytes)
}

const csvBufferBytes = 256 << 10

type csvFile struct {
	codes     Codes
	next, end uint64
	buf, rest []byte
}

func (f *csvFile) Read(p []byte) (int, error) {
	if len(f.rest) == 0 {
		if f.next == f.end {
			return 0, io.EOF
		}
		for f.buf = f.buf[:0]; f.next < f.end && len(f.buf) < len(p); f.next++ {
			f.buf = append(f.codes.Append(f.buf, f.next), '\n')
		}
		f.rest = f.buf
	}
	n := copy(p, f.rest)
	f.rest = f.rest[n:]
	return n, nil
}

func (s *Set) check() error {
	if s.Count == 0 || s.Count > CodesMax {
		return errors.New("a set has 1 to 100,000,000 codes")
	}
	return nil
}
