//go:build system

package test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// largeBatch is a batch of 1,000 orders of 150 lines, 7.5 MiB: all within the limits.
func largeBatch(n int) string {
	var lines []string
	for i := range 150 {
		lines = append(lines, fmt.Sprintf(`{"product_id":"p%d","quantity":%d,"price":%d}`, i, 1+i%3, 100+i))
	}
	order := `"order":{"items":[` + strings.Join(lines, ",") + `]}`
	items := make([]string, 1000)
	for i := range items {
		items[i] = fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":"MANY"}],"idempotency_key":"%d-%d",%s}`, n, i, order)
	}
	return `{"redemptions":[` + strings.Join(items, ",") + `]}`
}

// post sends a batch and says what came of its items.
func (s *server) postBatch(body string) (redeemed int, err error) {
	req, err := http.NewRequest(http.MethodPost, s.url+"/v1/redemptions/batch", strings.NewReader(body))
	if err != nil {
		return 0, err
	}
	req.Header.Set("X-App-Id", appID)
	req.Header.Set("X-App-Token", appToken)
	req.Header.Set("Content-Type", "application/json")
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return 0, err
	}
	defer res.Body.Close()
	b, err := io.ReadAll(res.Body)
	if err != nil {
		return 0, err
	}
	if res.StatusCode != http.StatusOK {
		var e wire.Error
		if err := json.Unmarshal(b, &e); err != nil || e.Outcome != wire.NotDone {
			return 0, fmt.Errorf("%d %.300s: %w", res.StatusCode, b, err)
		}
		return 0, nil // refused as a whole, before anything was done
	}
	var out struct{ Results []struct{ Status int } }
	if err := json.Unmarshal(b, &out); err != nil {
		return 0, err
	}
	for _, r := range out.Results {
		if r.Status != http.StatusOK {
			return redeemed, fmt.Errorf("an item of a batch that was let in: %d, %.300s", r.Status, b)
		}
		redeemed++
	}
	return redeemed, nil
}

// createMany makes the code of the batches.
func (s *server) createMany() {
	s.t.Helper()
	if _, err := s.client().CreateVoucher(s.t.Context(), "MANY", &wire.VoucherCreate{
		Discount:   &wire.Discount{Type: wire.DiscountPercent, PercentOff: wire.Some[wire.Percent](1000)},
		Redemption: wire.RedemptionLimit{Quantity: wire.Cleared[int64]()},
	}); err != nil {
		s.t.Fatal(err)
	}
}

// largeBatches sends so many at once and returns how many were redeemed whole. The others
// were refused whole.
func (s *server) largeBatches(together int) (whole int) {
	s.t.Helper()
	type outcome struct {
		redeemed int
		err      error
	}
	done := make(chan outcome, together)
	for i := range together {
		go func() {
			n, err := s.postBatch(largeBatch(100*together + i))
			done <- outcome{n, err}
		}()
	}
	for range together {
		o := <-done
		if o.err != nil || o.redeemed%1000 != 0 {
			s.running()
			s.t.Errorf("%d together: %d redeemed, %v", together, o.redeemed, o.err)
		}
		whole += o.redeemed / 1000
	}
	return whole
}

// Without it four batches that are each within every limit take all memory of a small
// machine, and the server ends with all of them cut off; and sixteen run out of time
// together, with nothing done. They wait for one another: each is done whole, or was refused
// before anything was done.
func TestSystemLargeBatchesInAGigabyte(t *testing.T) {
	suite.Serial(t) // changes a limit of this process
	var own unix.Rlimit
	if err := unix.Getrlimit(unix.RLIMIT_DATA, &own); err != nil {
		t.Fatal(err)
	}
	small := unix.Rlimit{Cur: 1 << 30, Max: own.Max} // which the server takes over
	if err := unix.Setrlimit(unix.RLIMIT_DATA, &small); err != nil {
		t.Fatal(err)
	}
	s := start(t, t.TempDir(), "--memory-budget", "256MiB")
	if err := unix.Setrlimit(unix.RLIMIT_DATA, &own); err != nil {
		t.Fatal(err)
	}
	s.createMany()
	total := int64(0)
	for _, together := range []int{4, 16} {
		whole := s.largeBatches(together)
		total += int64(whole) * 1000
		if whole == 0 || together == 4 && whole != 4 {
			t.Errorf("%d of %d batches were redeemed", whole, together)
		}
		t.Logf("%d of %d batches were redeemed", whole, together)
	}
	s.running()
	v, err := s.client().Voucher(t.Context(), "MANY")
	if err != nil || v.Redemption.RedeemedQuantity != total {
		t.Errorf("%+v, %v; %d were answered", v, err, total)
	}
}
