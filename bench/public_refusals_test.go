package bench

import (
	"context"
	"io"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// apartMax is how far the medians of two classes may be apart: a fortieth of the 20 ms that
// refusals are rounded up to. Who measures over the internet sees far more noise than that.
const apartMax = 500 * time.Microsecond

// BenchmarkPublicRefusals asks with a public key for codes that are unknown, expired, switched
// off and used up, in random order, and compares how long the answers take. Somebody could find
// codes by a difference.
//
//	go test ./bench -run '^$' -bench PublicRefusals -benchtime 500x
func BenchmarkPublicRefusals(b *testing.B) {
	w, ctx := newWorld(b), context.Background()
	c := w.engine.Default()
	const origin = "https://shop.example"
	_, err := w.engine.Services().Access.UpdateProject(ctx, c, &wire.ProjectUpdate{PublicKeys: wire.Some(wire.PublicKeysUpdate{Origins: wire.Some([]string{origin})})})
	must(b, err)
	key, err := w.engine.Services().Access.CreateKey(ctx, c, &wire.APIKeyCreate{Role: "CLIENT"})
	must(b, err)
	for code, change := range map[string]func(*wire.VoucherCreate){
		"EXPIRED": func(v *wire.VoucherCreate) { v.ExpirationDate = 1 },
		"OFF-OFF": func(v *wire.VoucherCreate) { v.Active = wire.Some(false) },
		"USED-UP": func(*wire.VoucherCreate) {},
	} {
		v := &wire.VoucherCreate{Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](5)}}
		change(v)
		_, err := w.engine.CreateVoucher(ctx, c, code, v)
		must(b, err)
	}
	must(b, w.engine.Redeem(ctx, c, &wire.RedeemRequest{Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: "USED-UP"}}}, new(wire.RedeemResponse)))

	classes := []string{"UNKNOWN", "EXPIRED", "OFF-OFF", "USED-UP"}
	took := map[string][]time.Duration{}
	random := suite.Rand(b)
	for range b.N {
		for _, i := range random.Perm(len(classes)) {
			req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+w.http.Address+"/client/v1/validate?code="+classes[i], nil)
			must(b, err)
			req.Header.Set("X-Client-Application-Id", key.AppID)
			req.Header.Set("X-Client-Token", key.Secret)
			req.Header.Set("Origin", origin)
			start := time.Now()
			res, err := http.DefaultClient.Do(req)
			must(b, err)
			_, err = io.Copy(io.Discard, res.Body)
			must(b, err)
			must(b, res.Body.Close())
			took[classes[i]] = append(took[classes[i]], time.Since(start))
		}
	}
	var medians []time.Duration
	for _, class := range classes {
		slices.Sort(took[class])
		medians = append(medians, took[class][len(took[class])/2])
		b.ReportMetric(float64(medians[len(medians)-1].Microseconds()), class+"-µs")
	}
	if apart := slices.Max(medians) - slices.Min(medians); b.N >= 100 && apart > apartMax {
		b.Errorf("the medians are %v apart: %v %v", apart, classes, medians)
	}
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
