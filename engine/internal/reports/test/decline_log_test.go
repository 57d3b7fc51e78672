package test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) refusalCounts(q queries.RefusalCountQuery) *wire.RefusalCounts {
	w.Helper()
	out, err := w.Reports.RefusalCounts(context.Background(), w.Call, q)
	w.OK(err)
	return out
}

func (w *world) refusalList(q queries.RefusalQuery) *wire.List[wire.Refusal] {
	w.Helper()
	if q.Limit == 0 {
		q.Limit = 100
	}
	out, err := w.Reports.Refusals(context.Background(), w.Call, q)
	w.OK(err)
	return out
}

// Without this support cannot say why a customer was refused, or says it of
// another code, customer or order.
func TestDeclinesAreLogged(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		camp := w.TenPercent("Summer", "", "")
		v := w.Add("Summer", "SUMMER-0001", `{"redemption":{"quantity":1}}`)
		w.Redeem("SUMMER-0001", `,"customer":{"source_id":"ann"}`)
		w.Clock.Advance(time.Minute)
		c := w.Keyed("k")
		c.RequestID = "trace-1"
		_, err := w.TryAs(c, "summer-0001", `,"customer":{"source_id":"ann"},"order":{"amount":100,"source_id":"o-7"}`)
		w.Wants(err, wire.KeyQuantityExceeded)
		w.Declined("NO-SUCH-CODE", "", wire.KeyNotFound)
		_, err = w.Try("k2", "SUMMER-0001", `,"customer":{"id":"cust_0000000000000000"}`)
		w.Wants(err, wire.KeyResourceNotFound)

		got := w.refusalList(queries.RefusalQuery{Campaign: "Summer"})
		if got.Total != 1 || got.Kept.Dropped != 0 || got.Kept.Since != wire.Time(bootstraptest.Epoch) {
			t.Fatalf("%+v %+v", got, got.Kept)
		}
		r := got.Data[0]
		if r.CustomerID == "" {
			t.Error("no customer")
		}
		r.CustomerID = ""
		want := wire.Refusal{Object: "refusal", Operation: wire.OperationRedemption, Key: wire.KeyQuantityExceeded, LimitScope: wire.ScopePerCode, Cause: wire.ScopePerCode, CodeLastFour: "0001",
			VoucherID: v.ID, CampaignID: camp.ID, OrderSourceID: "o-7", RequestID: "trace-1", CreatedAt: wire.Time(bootstraptest.Epoch + 60_000)}
		if r != want {
			t.Errorf("got  %+v\nwant %+v", r, want)
		}
		// What failed before the code was looked at says nothing of a campaign, also
		// where a pooled request had one.
		if n := w.refusalList(queries.RefusalQuery{Key: wire.KeyResourceNotFound}).Data; len(n) != 1 || n[0].CampaignID != "" || n[0].VoucherID != "" {
			t.Errorf("%+v", n)
		}
		for name, q := range map[string]queries.RefusalQuery{"customer": {Customer: "ann"}, "order": {Order: "o-7"}, "code": {Code: "SUMMER-0001", Key: wire.KeyQuantityExceeded},
			"trace": {RequestID: "trace-1"}} {
			if n := w.refusalList(q); n.Total != 1 {
				t.Errorf("by %s: %d", name, n.Total)
			}
		}
		if n := w.refusalList(queries.RefusalQuery{Campaign: "other"}); n.Total != 0 || n.Kept == nil {
			t.Errorf("of an unknown campaign: %+v", n)
		}

		counts := w.refusalCounts(queries.RefusalCountQuery{Operation: wire.OperationRedemption, Step: "minute"})
		rows := fmt.Sprint(counts.Data)
		wantRows := fmt.Sprint([]wire.RefusalCount{
			{Time: wire.Time(bootstraptest.Epoch + 60_000), Key: wire.KeyNotFound, Operation: wire.OperationRedemption, Count: 1},
			{Time: wire.Time(bootstraptest.Epoch + 60_000), Key: wire.KeyResourceNotFound, Operation: wire.OperationRedemption, Count: 1},
			{Time: wire.Time(bootstraptest.Epoch + 60_000), CampaignID: camp.ID, Key: wire.KeyQuantityExceeded, Operation: wire.OperationRedemption, Count: 1}})
		if rows != wantRows || counts.Total != 3 || counts.MayMissSeconds != 0 || counts.AsOf != wire.Time(bootstraptest.Epoch+60_000) {
			t.Errorf("%+v", counts)
		}
		if n := w.refusalCounts(queries.RefusalCountQuery{Operation: wire.OperationValidation}); n.Total != 1 {
			t.Errorf("validations: %+v", n)
		}

		w.reopen()
		if n := w.refusalCounts(queries.RefusalCountQuery{}); n.Total != 4 || n.MayMissSeconds != 0 {
			t.Errorf("after a restart: %+v", n)
		}
		if n := w.refusalList(queries.RefusalQuery{}); n.Total != 3 || n.Kept.Since != wire.Time(bootstraptest.Epoch) {
			t.Errorf("after a restart: %+v", n)
		}
	})
}

// Without this items of a batch are refused unseen, and errors that decide
// nothing about a code are taken for refusals.
func TestBatchDeclinesAreLogged(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("ONCE-ONLY", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":1}}`)
	var req wire.BatchRequest
	item := `{"redeemables":[{"object":"voucher","id":"ONCE-ONLY"}]}`
	w.OK(req.Decode([]byte(`{"redemptions":[` + item + `,` + item + `,{"redeemables":7},` + item + `]}`)))
	var out wire.BatchResponse
	w.OK(w.Redemption.RedeemBatch(context.Background(), w.Call, &req, &out))
	viewer := w.Call
	viewer.Caller.Role = core.RoleViewer
	_, err := w.TryAs(viewer, "ONCE-ONLY", "")
	w.Wants(err, wire.KeyForbidden)
	got := w.refusalList(queries.RefusalQuery{Limit: 1})
	if got.Total != 2 || !got.HasMore || len(got.Data) != 1 {
		t.Fatalf("%+v", got)
	}
	rest := w.refusalList(queries.RefusalQuery{Cursor: got.NextCursor})
	if len(rest.Data) != 1 || rest.HasMore || rest.Data[0].Key != wire.KeyQuantityExceeded {
		t.Errorf("%+v", rest)
	}
	if n := w.refusalCounts(queries.RefusalCountQuery{}); n.Total != 2 || n.Data[0].Count != 2 {
		t.Errorf("%+v", n)
	}
	w.Clock.Advance(time.Second)
	w.reopen()
	_, err = w.Reports.Refusals(context.Background(), w.Call, queries.RefusalQuery{Limit: 1, Cursor: got.NextCursor})
	w.Wants(err, wire.KeyInvalidQueryParams)
	_, err = w.Reports.RefusalCounts(context.Background(), w.Call, queries.RefusalCountQuery{Step: "week"})
	w.Wants(err, wire.KeyInvalidQueryParams)
	_, err = w.Reports.RefusalCounts(context.Background(), w.Call, queries.RefusalCountQuery{Operation: "explain"})
	w.Wants(err, wire.KeyInvalidQueryParams)
}
