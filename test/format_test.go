//go:build e2e

package test

import (
	"encoding/json"
	"flag"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/answers"
	"github.com/scrip-engine/scrip/wire"
)

// writeFormat makes testdata/format-1 anew. Only the version that defines a
// format may write it: afterwards the directory is what later versions must be
// able to open, for ever.
var writeFormat = flag.Bool("write-format", false, "make testdata/format-1 and its answers anew")

const (
	formatDir     = "testdata/format-1"
	formatAnswers = "testdata/format-1.jsonl"
)

// Without this an upgrade loses what was stored before it, or reads it as
// something else: a used code that can be used again, a balance that is another.
func TestFormatOne(t *testing.T) {
	t.Parallel()
	if *writeFormat {
		makeFormat(t)
	}
	questions, err := answers.Read(formatAnswers)
	if err != nil || len(questions) < 20 {
		t.Fatalf("%d answers, %v", len(questions), err)
	}
	dir := filepath.Join(t.TempDir(), "data")
	if err := os.CopyFS(dir, os.DirFS(formatDir)); err != nil {
		t.Fatal(err)
	}
	s := start(t, dir)
	for round, name := range []string{"opened", "opened again"} {
		if round > 0 {
			s.stop()
			s.begin()
		}
		for i := range questions {
			q := &questions[i]
			eventually(t, "the views to have caught up", func() bool {
				got, err := s.asker().Send(t.Context(), q)
				if err != nil {
					t.Fatal(err)
				}
				different := got.Diff(q)
				if len(different) > 0 && s.viewsAreCurrent(t) {
					t.Errorf("%s: %s %s: %s\n got %d %s\nwant %d %s", name, q.Method, q.Path, different, got.Status, got.Answer, q.Status, q.Answer)
					return true
				}
				return len(different) == 0
			})
		}
	}
	usable(t, s)
}

// usable requires that the old data can be worked with, not only read.
func usable(t *testing.T, s *server) {
	t.Helper()
	c, ctx := s.client(), t.Context()
	r, err := c.RedeemCode(ctx, "FORMAT-MULTI", "newcomer", &wire.Order{Amount: wire.Some[int64](1000)})
	if err != nil || r.Voucher.Redemption.RedeemedQuantity != 3 {
		t.Errorf("redeem: %+v, %v", r, err)
	}
	b, err := c.ChangeBalance(ctx, "FORMAT-CARD", &wire.BalanceChange{Amount: wire.Some[int64](50)})
	if err != nil || b.Balance != 7550 {
		t.Errorf("balance: %+v, %v", b, err)
	}
	a, err := c.Generate(ctx, "format", 10, nil)
	if err != nil {
		t.Fatal(err)
	}
	if job, err := c.Wait(ctx, a.AsyncActionID, nil); err != nil || job.Result.DoneCount != 10 {
		t.Errorf("generate: %+v, %v", job, err)
	}
}

// viewsAreCurrent asks for a list after a change: it has the change once the
// views have everything before it.
func (s *server) viewsAreCurrent(t *testing.T) bool {
	t.Helper()
	c := s.client()
	v, err := c.CreateVoucher(t.Context(), "", giftOf(1))
	if err != nil {
		t.Fatal(err)
	}
	eventually(t, "the views", func() bool {
		list, err := c.Vouchers(t.Context(), client.VoucherQuery{Code: v.Code})
		return err == nil && len(list.Data) == 1
	})
	return true
}

// asker asks with the tests' key.
func (s *server) asker() *answers.Server {
	return &answers.Server{URL: s.url, AppID: appID, AppToken: appToken, HTTP: &http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: waitMax}}
}

// makeFormat fills a new data directory with one of everything, part of it in an
// image and part of it in the log behind that, and writes down what it answers.
func makeFormat(t *testing.T) {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "data")
	s := start(t, dir, "--currency", "EUR")
	f := &formatter{T: t, s: s, c: s.client()}
	f.beforeImage()
	f.awaitImages()
	f.afterImage()
	s.viewsAreCurrent(t)
	for i := range f.questions {
		got, err := s.asker().Send(t.Context(), &f.questions[i])
		f.ok(err)
		f.questions[i].Status = got.Status
		f.questions[i].Answer, err = answers.Normalize(got.Answer, func(any) bool { return false })
		f.ok(err)
	}
	s.stop()
	f.ok(answers.Write(formatAnswers, f.questions))
	f.ok(os.RemoveAll(formatDir))
	f.ok(os.CopyFS(formatDir, os.DirFS(dir)))
}

// formatter puts things into the directory and notes what to ask about them.
type formatter struct {
	*testing.T
	s         *server
	c         *client.Client
	questions []answers.Exchange
}

func (f *formatter) ok(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

func (f *formatter) get(paths ...string) {
	for _, path := range paths {
		f.questions = append(f.questions, answers.Exchange{Method: http.MethodGet, Path: path})
	}
}

// refused notes a redemption that must go on being refused.
func (f *formatter) refused(code, customer string) {
	body := fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":%q}],"customer":{"source_id":%q},"order":{"amount":1000}}`, code, customer)
	f.questions = append(f.questions, answers.Exchange{Method: http.MethodPost, Path: "/v1/redemptions", Body: json.RawMessage(body)})
}

func (f *formatter) create(code string, v *wire.VoucherCreate) {
	f.Helper()
	_, err := f.c.CreateVoucher(f.Context(), code, v)
	f.ok(err)
}

func (f *formatter) redeem(code, customer string, amount int64) *wire.Redemption {
	f.Helper()
	r, err := f.c.RedeemCode(f.Context(), code, customer, &wire.Order{
		SourceID: "order-" + code, Amount: wire.Some(amount), Metadata: wire.Raw(`{"shop":"Ulm"}`),
		Items: []wire.OrderItem{{ProductID: "p-1", Quantity: wire.Some[int64](2), Amount: wire.Some(amount)}},
	})
	f.ok(err)
	f.get("/v1/redemptions/" + r.ID)
	return r
}

func (f *formatter) beforeImage() {
	ctx := f.Context()
	campaign, err := f.c.CreateCampaign(ctx, &wire.CampaignCreate{
		Name: "format", Description: "the first format", ExpirationDate: instant(f.T, "2099-01-01T00:00:00Z"), Metadata: wire.Raw(`{"team":"growth"}`),
		Voucher: &wire.CampaignVoucher{
			Type:     wire.VoucherDiscount,
			Discount: &wire.Discount{Type: wire.DiscountPercent, PercentOff: wire.Some[wire.Percent](1250), AmountLimit: wire.Some[int64](5000)},
		},
	})
	f.ok(err)
	for _, code := range []string{"FORMAT-USED", "FORMAT-FREE", "FORMAT-GONE", "Formät-Ünïcode"} {
		_, err := f.c.AddVoucher(ctx, "format", code, &wire.GenerateRequest{Metadata: wire.Raw(`{"code":"` + code + `"}`)})
		f.ok(err)
	}
	_, err = f.c.PutCustomer(ctx, &wire.Customer{SourceID: "ann", Name: "Ann", Email: "ann@example.com", Address: wire.Address{City: "Ulm"}, Metadata: wire.Raw(`{"vip":true}`)})
	f.ok(err)
	f.create("FORMAT-MULTI", multiUse(10, 1))
	f.create("FORMAT-CARD", giftOf(10_000))
	f.redeem("FORMAT-USED", "ann", 8000)
	f.redeem("FORMAT-MULTI", "ann", 4000)
	f.redeem("FORMAT-CARD", "", 3000)
	f.ok(f.c.DeleteVoucher(ctx, "FORMAT-GONE"))
	f.get("/v1/campaigns/format", "/v1/campaigns/"+campaign.ID+"/summary", "/v1/customers/ann",
		"/v1/vouchers/FORMAT-USED", "/v1/vouchers/FORMAT-FREE", "/v1/vouchers/FORMAT-GONE", "/v1/vouchers/FORM%C3%84T-%C3%9CN%C3%8FCODE")
	f.refused("FORMAT-USED", "bob")
	f.refused("FORMAT-GONE", "bob")
	f.refused("FORMAT-MULTI", "ann")
}

func multiUse(uses, perCustomer int64) *wire.VoucherCreate {
	return (&item{uses: uses, perCustomer: perCustomer}).create()
}

// awaitImages has an image made of every shard: the erasure of a customer asks
// for it.
func (f *formatter) awaitImages() {
	f.Helper()
	_, err := f.c.PutCustomer(f.Context(), &wire.Customer{SourceID: "erased", Name: "Nobody"})
	f.ok(err)
	f.ok(f.c.DeleteCustomer(f.Context(), "erased"))
	f.get("/v1/customers/erased")
	eventually(f, "images", func() bool {
		found, err := filepath.Glob(filepath.Join(f.s.dir, "replica/images/*/*"))
		f.ok(err)
		return len(found) > 0
	})
}

func (f *formatter) afterImage() {
	ctx := f.Context()
	f.redeem("FORMAT-MULTI", "bob", 2000)
	back := f.redeem("FORMAT-CARD", "bob", 1500)
	part, err := f.c.Rollback(ctx, back.ID, &wire.RollbackRequest{Amount: wire.Some[int64](500), Reason: "one glass broke"})
	f.ok(err)
	_, err = f.c.ChangeBalance(ctx, "FORMAT-CARD", &wire.BalanceChange{Amount: wire.Some[int64](1500), Reason: "top-up", SourceID: "till-7"})
	f.ok(err)
	job, err := f.c.ImportVouchers(ctx, "format", []wire.VoucherImport{{Code: "FORMAT-IMPORT-1"}, {Code: "FORMAT-IMPORT-2"}, {Code: "FORMAT-USED"}})
	f.ok(err)
	_, err = f.c.Wait(ctx, job.AsyncActionID, nil)
	f.ok(err)
	_, err = f.c.DisableVoucher(ctx, "FORMAT-FREE")
	f.ok(err)
	f.create("FORMAT-HELD", &wire.VoucherCreate{Type: wire.VoucherDiscount, HolderID: "ann", Discount: &wire.Discount{Type: wire.DiscountFixed, FixedAmount: wire.Some[int64](99)}})
	f.refused("FORMAT-FREE", "bob")
	f.refused("FORMAT-HELD", "bob")
	f.get("/v1/redemptions/"+part.ID, "/v1/async-actions/"+job.AsyncActionID, "/v1/vouchers/FORMAT-HELD", "/v1/vouchers/FORMAT-IMPORT-1",
		"/v1/vouchers/FORMAT-MULTI", "/v1/vouchers/FORMAT-MULTI/redemption", "/v1/vouchers/FORMAT-CARD",
		"/v1/vouchers/FORMAT-CARD/transactions?limit=100", "/v1/vouchers/FORMAT-CARD/redemption", "/v1/vouchers/FORMAT-FREE/timeline",
		"/v1/redemptions?customer=bob", "/v1/redemptions?campaign=format", "/v1/vouchers?campaign=format&limit=100", "/v1/project")
}
