package bulk

import (
	"context"
	"crypto/sha256"
	"encoding/csv"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A bulk change resolves its filter once, into the job's file, so later matches are unaffected.
// Rows record old and new values: concurrently modified codes are skipped, and undo swaps the two
// columns.

// matchingMax limits the codes per request. Listing them is synchronous and takes about 15 seconds
// on an idle machine.
const matchingMax = 1_000_000

// matchingRow is a row of a bulk change. Set and Was are encoded wire.CodeFields.
type matchingRow struct {
	ID   string `json:"id"`
	Code string `json:"code"`
	Set  string `json:"set"`
	Was  string `json:"was"`
}

var (
	matchingHeader = []string{"id", "code", "set", "was"}
	matchingCells  = map[string]fieldnames.Column{"id": {Member: "id"}, "code": {Member: "code"}, "set": {Member: "set"}, "was": {Member: "was"}}
)

// PreviewMatching counts the codes that ChangeMatching would affect.
func (b *Bulk) PreviewMatching(ctx context.Context, c core.Call, req *wire.MatchingChange) (*wire.MatchingPreview, error) {
	if err := b.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return nil, err
	}
	if err := core.StillAllowed(&c, b.core.Catalog.View()); err != nil {
		return nil, err
	}
	m, err := b.readMatching(&c, req)
	if err != nil {
		return nil, err
	}
	return m.writeTo(ctx, io.Discard)
}

// ChangeMatching starts a job that updates or deletes all matching codes.
func (b *Bulk) ChangeMatching(ctx context.Context, c core.Call, req *wire.MatchingChange) (*wire.Accepted, error) {
	if err := errors.Join(b.domain.MayEdit(ctx, &c), b.core.CheckWritable(&c)); err != nil {
		return nil, core.AsWire(&c, err)
	}
	m, err := b.readMatching(&c, req)
	if err != nil {
		return nil, err
	}
	kind := wire.AsyncVouchersMatching
	if req.Delete {
		kind = wire.AsyncVouchersMatchingDelete
	}
	accepted, err := b.putRows(ctx, &c, kind, req, &m.many, func(to io.Writer) (int64, error) {
		found, err := m.writeTo(ctx, to)
		switch {
		case err != nil:
			return 0, err
		case req.Selection != "" && found.Selection != req.Selection:
			return 0, core.Fail(&c, wire.KeyOutdatedCopy, fmt.Sprintf("The matching codes have changed: %d would be updated. Preview the change again", found.Changed))
		case found.Changed == 0:
			return 0, core.Fail(&c, wire.KeyNotFound, "No matching code would be changed")
		}
		if req.Delete {
			return found.Changed, vouchers.Balances(m.balances).CheckForfeit(&c, req.Force)
		}
		if reason := b.checkUpdateCapacity(found.Changed); reason != "" {
			return 0, core.Fail(&c, wire.KeyCapacity, reason)
		}
		return found.Changed, nil
	})
	if err != nil {
		return nil, err
	}
	defer b.Jobs.wake() // deferred: deletions would compete for the disk
	if m.audit(ctx, accepted.AsyncActionID); req.Delete {
		err = b.withdrawBefore(ctx, &c, accepted.AsyncActionID)
	}
	if err != nil {
		return nil, err
	}
	return accepted, nil
}

// putRows creates a job from write's rows; the caller must wake the runner. An error from write
// rejects the request unless it is a replay. write must add each code to many.
func (b *Bulk) putRows(ctx context.Context, c *core.Call, kind string, input any, many *campaigns.BulkChange, write func(io.Writer) (int64, error)) (*wire.Accepted, error) {
	list, into := io.Pipe()
	written := make(chan struct{})
	var total int64
	var rejection error
	go func() {
		defer close(written)
		total, rejection = write(into)
		into.Close() // never an error
	}()
	name, digest, _, err := b.Jobs.Runner.Spool(ctx, list, coupon.UploadBytesMax)
	_ = list.Close() // cannot fail; unblocks the writer
	<-written
	if err != nil {
		return nil, spoolError(c, err, jobs.FormatCSV, coupon.UploadBytesMax)
	}
	put := &catalog.PutJob{Project: c.Caller.Project, NewJob: catalog.NewJob{Kind: kind, Spool: name, Digest: digest, Total: total}}
	opts := &jobs.ImportParams{Format: jobs.FormatCSV, Rows: total, Listed: kind == wire.AsyncVouchersMatchingDelete}
	if put.Params, err = opts.Encode(); err != nil {
		return nil, core.AsWire(c, err)
	}
	if rejection == nil {
		rejection = b.campaigns.CheckBulkApproval(c, put, many)
	}
	reply, err := b.putJob(ctx, c, rejection, input, nil, put)
	b.discardUnused(name, &reply, err)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	return &wire.Accepted{AsyncActionID: reply.ID}, nil
}

type matching struct {
	e        *Bulk
	c        *core.Call
	p        *catalog.Project
	req      *wire.MatchingChange
	set      wire.CodeFields
	query    queries.VoucherQuery
	many     campaigns.BulkChange
	count    int64            // changed codes
	balances map[string]int64 // their balances by currency
}

func (b *Bulk) readMatching(c *core.Call, req *wire.MatchingChange) (*matching, error) {
	m := &matching{e: b, c: c, p: domain.ProjectOf(c, b.core.Catalog.View()), req: req, set: req.Change}
	filtered := len(req.Filters) > 0 || req.Search != "" || req.CampaignID != ""
	switch {
	case filtered == req.All:
		return nil, core.Field(c, wire.KeyInvalidPayload, "all", "must be true if, and only if, filters, search and campaign_id are all omitted")
	case req.Delete == (m.set != wire.CodeFields{}):
		return nil, core.Field(c, wire.KeyInvalidPayload, "change", "must specify a change unless delete is true")
	}
	b.domain.ResolveDates(m.p, nil, &m.set.StartDate.Value, &m.set.ExpirationDate.Value)
	start, starts := m.set.StartDate.Get()
	if end, ends := m.set.ExpirationDate.Get(); starts && ends && end <= start {
		return nil, core.Field(c, wire.KeyInvalidVoucher, "change.expiration_date", "must be after start_date")
	}
	none := wire.Cleared[int64]()
	if _, _, err := vouchers.EditLimits(c, wire.KeyInvalidVoucher, "change.", none, none, m.set.Redemption); err != nil {
		return nil, err
	}
	m.query = queries.VoucherQuery{Page: queries.Page{Limit: lists.ExportPage, Filters: string(req.Filters)}, Campaign: req.CampaignID, Before: wire.Time(b.core.Clock.UnixMilli() + 1)}
	if req.Search != "" {
		text, err := json.Marshal(map[string]string{lists.SearchField: req.Search})
		if err != nil {
			return nil, core.AsWire(c, err)
		}
		m.query.AddFilter(string(text))
	}
	if at, _, ok := strings.Cut(req.Selection, "."); ok { // exclude codes created after the preview
		before, err := strconv.ParseInt(at, 10, 64)
		if err != nil || before <= 0 {
			return nil, core.Field(c, wire.KeyInvalidPayload, "selection", "does not match a preview")
		}
		m.query.Before = wire.Time(before)
	}
	return m, nil
}

// writeTo writes a row for each matching code that needs changing.
func (m *matching) writeTo(ctx context.Context, to io.Writer) (*wire.MatchingPreview, error) {
	if err := m.e.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(m.c, err)
	}
	out := csv.NewWriter(to)
	if err := out.Write(matchingHeader); err != nil {
		return nil, core.AsWire(m.c, err)
	}
	found, sum, c := &wire.MatchingPreview{Object: "matching_preview"}, sha256.New(), *m.c
	m.count, m.balances, m.many = 0, map[string]int64{}, campaigns.BulkChange{Request: m.req}
	for q := m.query; ; {
		list, err := m.e.vouchers.Vouchers(ctx, c, q)
		if err != nil {
			return nil, err
		}
		for i := range list.Data {
			if err := m.add(&list.Data[i], found, sum, out); err != nil {
				return nil, core.AsWire(m.c, err)
			}
		}
		if found.Matched > matchingMax {
			return nil, core.Fail(m.c, wire.KeyQueryTooLarge, fmt.Sprintf("More than %d codes match: narrow the filter, or update their campaign", matchingMax))
		}
		if !list.HasMore {
			break
		}
		q.Cursor = list.NextCursor
	}
	out.Flush()
	found.Selection = strconv.FormatInt(int64(m.query.Before), 10) + "." + hex.EncodeToString(sum.Sum(nil)[:16])
	if err := out.Error(); err != nil {
		return nil, core.AsWire(m.c, err)
	}
	return found, nil
}

func (m *matching) add(v *wire.Voucher, found *wire.MatchingPreview, sum hash.Hash, out *csv.Writer) error {
	var l shard.Look
	r := m.e.domain.Resolve(m.p, v.ID, nil)
	if err := r.Lookup(&l); err != nil || !l.View.Found || m.e.domain.IsDeleted(&l.View) {
		return domain.WireError(m.c, err)
	}
	if err := m.e.vouchers.AuthorizeCardChange(m.c, &l.View, m.set); err != nil {
		return err
	}
	found.Matched++
	row := matchingRow{ID: v.ID, Code: v.Code}
	if previous := fieldsLike(&m.set, &l.View); !m.req.Delete {
		if previous == m.set {
			return nil
		}
		set, err := json.Marshal(&m.set)
		before, err2 := json.Marshal(&previous)
		if err := errors.Join(err, err2); err != nil {
			return err
		}
		row.Set, row.Was = string(set), string(before)
	}
	found.Changed++
	m.count++
	m.many.Add(&l.View, row.Set)
	if l.View.IsGift && l.View.Balance > 0 {
		found.WithBalance++
		m.balances[money.Currency(l.View.Currency).String()] += l.View.Balance
	}
	_, _ = io.WriteString(sum, v.ID+"\n") // hash writes cannot fail
	return out.Write([]string{row.ID, row.Code, row.Set, row.Was})
}

// fieldsLike returns v's values for the fields set in others. Null means inherited.
func fieldsLike(others *wire.CodeFields, v *tables.CodeView) (f wire.CodeFields) {
	or := func(n, none int64) wire.Opt[int64] {
		if n == none {
			return wire.Cleared[int64]()
		}
		return wire.Some(n)
	}
	date := func(bit tables.SpecMask, at int64) wire.Opt[wire.Time] {
		if v.Mask&bit == 0 {
			return wire.Cleared[wire.Time]()
		}
		return wire.Some(wire.Time(at))
	}
	if others.Active.Set {
		f.Active = wire.Some(!v.Disabled)
	}
	if others.StartDate.Set {
		f.StartDate = date(tables.SpecFrom, v.From)
	}
	if others.ExpirationDate.Set {
		f.ExpirationDate = date(tables.SpecUntil, v.Until)
	}
	if others.Redemption.Quantity.Set {
		f.Redemption.Quantity = or(v.Limit, tables.Unlimited)
	}
	if others.Redemption.PerCustomer.Set {
		f.Redemption.PerCustomer = or(v.PerCustomer, 0)
	}
	return f
}

func (b *Bulk) matchingChange(c *core.Call, text []byte) (r parsedRow, err error) {
	var row matchingRow
	var set, previous wire.CodeFields
	if err := wire.Decode(text, &row); err != nil {
		return r, err
	}
	if err := errors.Join(json.Unmarshal([]byte(row.Set), &set), json.Unmarshal([]byte(row.Was), &previous)); err != nil {
		return r, core.AsWire(c, err)
	}
	c.Key = ""
	return parsedRow{object: row.Code, names: orderingKey(row.ID), do: func(ctx context.Context, c core.Call) error {
		if err := b.core.Barrier(ctx, &c); err != nil {
			return err
		}
		_, l, err := b.domain.FindToChange(ctx, &c, row.ID, journal.KindUpdate, coupon.Hash{})
		if err != nil {
			return err
		}
		switch now := fieldsLike(&set, &l.View); now {
		case set:
			return nil
		case previous:
		default:
			return core.Fail(&c, wire.KeyOutdatedCopy, "It has been modified since")
		}
		_, err = b.vouchers.UpdateVoucher(ctx, c, row.ID, &wire.VoucherUpdate{Active: set.Active, StartDate: set.StartDate, ExpirationDate: set.ExpirationDate, Redemption: set.Redemption})
		return err
	}}, nil
}

// matchingDeletion deletes a row's code, ignoring missing codes.
func (b *Bulk) matchingDeletion(c *core.Call, text []byte) (r parsedRow, err error) {
	var row matchingRow
	if err := wire.Decode(text, &row); err != nil {
		return r, err
	}
	c.Key = ""
	return parsedRow{object: row.Code, names: orderingKey(row.ID), do: func(ctx context.Context, c core.Call) error {
		if err := b.deleteUnused(ctx, &c, row.ID); !core.IsKey(err, wire.KeyVoucherInUse) {
			return err
		}
		if b.isFullForBulk() { // deleting a used code retains more state, permanently
			return core.Fail(&c, wire.KeyCapacity, msgWithdrawnStalled)
		}
		c.Force = true // the request has checked the balances
		if err := b.vouchers.DeleteVoucher(ctx, c, row.ID); !core.IsKey(err, wire.KeyNotFound) {
			return err
		}
		return nil
	}}, nil
}

// undoMatching reverts a bulk update, skipping codes modified since.
func (b *Bulk) undoMatching(ctx context.Context, c *core.Call, job *catalog.Job) (*wire.Accepted, error) {
	if !b.isUndoable(job) {
		return nil, core.Fail(c, wire.KeyNotSupported, fmt.Sprintf("Only the last %d bulk changes can be undone", jobs.UndoableMax))
	}
	if !b.core.IsStandalone() {
		if err := b.syncSpooled(ctx, job.Spool, 0); err != nil {
			return nil, core.Fail(c, wire.KeyUnavailable, "The previous values are on an unreachable node. Try again later")
		}
	}
	defer b.Jobs.wake()
	var many campaigns.BulkChange
	p := domain.ProjectOf(c, b.core.Catalog.View())
	return b.putRows(ctx, c, wire.AsyncVouchersMatching, struct{ Undo string }{job.ID}, &many, func(to io.Writer) (n int64, err error) {
		out := csv.NewWriter(to)
		if err := out.Write(matchingHeader); err != nil {
			return 0, err
		}
		err = b.Jobs.Runner.EachRow(ctx, job, func(row *jobs.Row) error {
			if len(row.Cells) != len(matchingHeader) {
				return core.Fail(c, wire.KeyInternalError, "The list of changes cannot be read")
			}
			if err := b.vouchers.AuthorizeCardRestore(c, row.Cells[0], row.Cells[3]); err != nil {
				return err
			}
			var l shard.Look
			r := b.domain.Resolve(p, row.Cells[0], nil)
			if err := r.Lookup(&l); err != nil {
				return core.AsWire(c, err)
			}
			if l.View.Found {
				many.Add(&l.View, row.Cells[3])
			}
			n++
			return out.Write([]string{row.Cells[0], row.Cells[1], row.Cells[3], row.Cells[2]})
		})
		out.Flush()
		return n, errors.Join(err, out.Error())
	})
}

// audit writes the audit log entry, including card balances for deletions.
func (m *matching) audit(ctx context.Context, job string) {
	e, c := m.e, m.c
	event, changes := "vouchers.updated", []catalog.Change{{Field: "codes", After: vouchers.JSONNumber(m.count)}}
	if m.req.Delete {
		event = "vouchers.deleted"
		changes = append(changes, vouchers.ForfeitedBalanceChanges(m.balances)...)
	} else if set, err := json.Marshal(&m.set); err == nil {
		for field, value := range vouchers.FieldsOfJSON(set) {
			changes = append(changes, catalog.NewChange(field, nil, value))
		}
	}
	body := &catalog.Note{Project: c.Caller.Project, Event: event, Object: job, Of: "matching " + job, Changes: changes}
	if err := e.domain.AuditOnce(ctx, c, e.core.Actor(c), body); err != nil {
		e.core.Log.Error("failed to record a bulk change in the audit log", "job", job, "error", err)
	}
}
