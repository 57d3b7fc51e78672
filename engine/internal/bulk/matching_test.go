package bulk

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// many has 30 codes of a campaign and one beside them.
func (w *world) many() *world {
	w.Helper()
	w.TenPercent("Sale", "", "")
	for i := range 30 {
		w.Add("Sale", fmt.Sprintf("SALE-%02d", i), `{}`)
	}
	w.Create("ALONE", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}`)
	return w
}

func (w *world) matching(change string) (*wire.MatchingPreview, *wire.MatchingChange) {
	w.Helper()
	req := bootstraptest.Decode[wire.MatchingChange](w, change)
	reads := w.Call
	reads.Caller.Role = core.RoleViewer
	found, err := w.PreviewMatching(w.Context(), reads, req)
	w.OK(err)
	req.Selection = found.Selection
	return found, req
}

func (w *world) changeMatching(req *wire.MatchingChange, done, failed int64) *wire.AsyncAction {
	w.Helper()
	job, err := w.ChangeMatching(w.Context(), w.Call, req)
	w.OK(err)
	return w.overWith(job.AsyncActionID, done, failed)
}

func (w *world) overWith(id string, done, failed int64) *wire.AsyncAction {
	w.Helper()
	w.awaitJobs()
	over, err := w.AsyncAction(w.Context(), w.Call, id)
	w.OK(err)
	if r := over.Result; r == nil || r.DoneCount != done || r.FailedCount != failed {
		w.Fatalf("%s, want %d done and %d failed", jsonOf(w, over), done, failed)
	}
	return over
}

// Without this a change of all codes that match touches others than were counted, or cannot be taken back.
func TestBulkUpdateByFilter(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.many()
		_, err := w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, "SALE-03", false)
		w.OK(err)
		found, req := w.matching(`{"search":"sale-","change":{"active":false}}`)
		if found.Matched != 30 || found.Changed != 29 {
			t.Fatalf("%+v", found)
		}
		w.Clock.Advance(time.Second)
		w.Add("Sale", "SALE-LATER", `{}`) // nobody has counted it
		off := w.changeMatching(req, 29, 0)
		if off.Type != wire.AsyncVouchersUpdate || !off.CanUndo || w.Voucher("SALE-07").Active || !w.Voucher("SALE-LATER").Active || !w.Voucher("ALONE").Active {
			t.Errorf("%s", jsonOf(t, off))
		}
		_, err = w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, "SALE-05", true) // somebody knows better
		w.OK(err)
		back, err := w.UndoJob(t.Context(), w.Call, off.ID)
		w.OK(err)
		w.overWith(back.AsyncActionID, 29, 0)
		if !w.Voucher("SALE-07").Active || w.Voucher("SALE-03").Active {
			t.Error("undone, it is not as it was before")
		}
	})
}

// Without this limits and dates go somewhere else than into the codes, or an undone end is the campaign's for ever.
func TestBulkFieldsByFilter(t *testing.T) {
	w := newWorld(t, 1).many()
	_, req := w.matching(`{"campaign_id":"Sale","change":{"expiration_date":"2040-03-31","redemption":{"quantity":7}}}`)
	job := w.changeMatching(req, 30, 0)
	if v := w.Voucher("SALE-11"); v.Redemption.Quantity.Value != 7 || v.ExpirationDate == 0 {
		t.Errorf("%s", jsonOf(t, v))
	}
	_, err := w.update("SALE-11", `{"redemption":{"quantity":9}}`)
	w.OK(err)
	back, err := w.UndoJob(t.Context(), w.Call, job.ID)
	w.OK(err)
	over := w.overWith(back.AsyncActionID, 29, 1)
	if over.Result.Failed[0].Code != "SALE-11" || over.Result.Failed[0].Reason != wire.KeyOutdatedCopy {
		t.Errorf("%s", jsonOf(t, over))
	}
	if v := w.Voucher("SALE-12"); v.Redemption.Quantity.Value != 1 || v.ExpirationDate != 0 {
		t.Errorf("%s", jsonOf(t, v))
	}
}

// Without this all codes of a shop are deleted by a request that forgot to say which, or others than were counted.
func TestBulkDeleteByFilter(t *testing.T) {
	w := newWorld(t, 1).many()
	refuses := func(change, key string) {
		t.Helper()
		_, err := w.PreviewMatching(t.Context(), w.Call, bootstraptest.Decode[wire.MatchingChange](t, change))
		w.Wants(err, key)
	}
	refuses(`{"delete":true}`, wire.KeyInvalidPayload)
	refuses(`{"all":true}`, wire.KeyInvalidPayload)
	refuses(`{"all":true,"search":"x","delete":true}`, wire.KeyInvalidPayload)
	refuses(`{"all":true,"change":{"redemption":{"quantity":0}}}`, wire.KeyInvalidVoucher)
	refuses(`{"filters":{"colour":{"conditions":{"$is":["red"]}}},"delete":true}`, wire.KeyInvalidQueryParams)

	_, req := w.matching(`{"campaign_id":"Sale","delete":true}`)
	w.OK(w.Vouchers.DeleteVoucher(t.Context(), w.Call, "SALE-01"))
	_, err := w.ChangeMatching(t.Context(), w.Call, req)
	w.Wants(err, wire.KeyOutdatedCopy)
	_, req = w.matching(`{"campaign_id":"Sale","delete":true}`)
	gone := w.changeMatching(req, 29, 0)
	_, err = w.UndoJob(t.Context(), w.Call, gone.ID)
	w.Wants(err, wire.KeyNotSupported)
	w.Declined("SALE-02", `,"order":{"amount":1000}`, wire.KeyNotFound)
	w.Redeem("ALONE", `,"order":{"amount":1000}`)
}

// Without this the files of old changes fill the disk, or a change that can be undone has lost its file.
func TestUndoableChangeLimit(t *testing.T) {
	w := newWorld(t, 1).many()
	var created []string
	for i := range jobs.UndoableMax + 1 {
		_, req := w.matching(fmt.Sprintf(`{"campaign_id":"Sale","change":{"active":%v}}`, i%2 == 1))
		created = append(created, w.changeMatching(req, 30, 0).ID)
	}
	_, err := w.UndoJob(t.Context(), w.Call, created[0])
	w.Wants(err, wire.KeyNotSupported)
	back, err := w.UndoJob(t.Context(), w.Call, created[len(created)-1])
	w.OK(err)
	w.overWith(back.AsyncActionID, 30, 0)
	w.Jobs.Close() // a job drops files when it is over
	names, err := w.Core.FS.List(w.Core.FS.PathJoin(w.Node.Settings.Dir, node.SpoolDir))
	w.OK(err)
	uploads := slices.DeleteFunc(names, func(name string) bool { return name[0] != 'u' })
	if len(uploads) != jobs.UndoableMax {
		t.Errorf("%d files for %d changes", len(uploads), jobs.UndoableMax)
	}
}
