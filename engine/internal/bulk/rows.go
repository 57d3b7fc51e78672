package bulk

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A row job creates or updates one object per row. Register new kinds here and in internal/jobs/rows.go.

// rowKind defines how a job handles a row, given as a JSON request.
type rowKind struct {
	read func(e *Bulk, c *core.Call, row []byte) (parsedRow, error)
	// columns lists the non-metadata CSV columns.
	columns fieldnames.Table
	needs   []string // required columns
	schema  string   // metadata schema
	persons bool
	list    string // namespace for saved answers

	resolved []fieldnames.Column // see columnsOf
}

// columnsOf resolves the header on its first call, so a rowKind serves only one file.
func (k *rowKind) columnsOf(header []string) []fieldnames.Column {
	if k.resolved == nil {
		k.resolved = k.columns.Of(header)
	}

	return k.resolved
}

func rowKindOf(kind string) rowKind {
	switch kind {
	case wire.AsyncCustomersImport, wire.AsyncCustomersUpdate, wire.AsyncCustomersMetadata:
		return rowKind{read: (*Bulk).customerRow, list: "customers", columns: fieldnames.Customers, schema: domain.SchemaCustomer, persons: true}
	case wire.AsyncProductsImport, wire.AsyncProductsUpdate, wire.AsyncProductsMetadata:
		return rowKind{read: (*Bulk).productRow, list: "products", columns: fieldnames.Products, needs: []string{"source_id"}, schema: domain.SchemaProduct}
	case wire.AsyncSKUsImport:
		return rowKind{read: (*Bulk).skuRow, list: "skus", columns: fieldnames.SKUs, needs: []string{"product_id", "source_id"}, schema: domain.SchemaSKU}
	case wire.AsyncOrdersImport:
		return rowKind{read: (*Bulk).orderRow}
	case wire.AsyncHistoryImport:
		return rowKind{read: (*Bulk).historyRow}
	case wire.AsyncVouchersUpdate, wire.AsyncVouchersMetadata:
		return rowKind{read: (*Bulk).voucherRow}
	case wire.AsyncVouchersMatching:
		return rowKind{read: (*Bulk).matchingChange, columns: fieldnames.Table{Own: matchingCells}, needs: []string{"id"}}
	case wire.AsyncVouchersMatchingDelete:
		return rowKind{read: (*Bulk).matchingDeletion, columns: fieldnames.Table{Own: matchingCells}, needs: []string{"id"}}
	case wire.AsyncVouchersUndo:
		return rowKind{read: (*Bulk).undoRow, columns: fieldnames.Table{Own: undoCells}, needs: []string{"id"}}
	}
	return rowKind{}
}

// Row satisfies jobs.Host.
func (j *jobRunner) Row(job *catalog.Job, row *jobs.Row) (object string, names []coupon.Hash, do func(context.Context) error) {
	c := j.callOf(job.Project, job.Ordinal)
	c.RequestID = job.ID
	k, text, err := rowKindOf(job.Kind), []byte(nil), error(nil)
	if k.read == nil {
		err = core.Fail(&c, wire.KeyNotSupported, "This version does not support the job type "+job.Kind)
	} else {
		text, err = j.e.objectOf(&c, &k, row)
	}
	var r parsedRow
	if err == nil {
		// Make retries idempotent for objects without an identifier.
		c.Key = fmt.Sprintf("%s/%d", job.ID, row.Number)
		r, err = k.read(j.e, &c, text)
	}
	deletes := job.Kind == wire.AsyncVouchersUndo || job.Kind == wire.AsyncVouchersMatchingDelete
	return r.object, r.names, func(ctx context.Context) error {
		if err := j.withdrawFirst(ctx, job); err != nil {
			return err
		}
		switch {
		case k.isProduct(): // not in the memory budget
		case deletes && !j.e.makeRoomForDeletions(ctx):
			return deletionStalledError(&c, job)
		case !deletes && j.e.isMemoryExhausted(), k.persons && j.e.isFullForBulk():
			return memoryFullError()
		}
		failed := err
		if failed == nil {
			failed = r.do(ctx, c)
		}
		switch {
		case failed == nil:
			return nil
		case core.IsKey(failed, wire.KeyCapacity) && k.isProduct():
			return jobs.Failed(wire.KeyCapacity, jobs.Sentence(core.AsWire(&c, failed)))
		case core.IsKey(failed, wire.KeyCapacity) && !deletes:
			return memoryFullError()
		}
		return core.AsWire(&c, failed)
	}
}

type parsedRow struct {
	object string
	// names are ordering keys shared by rows of the same object. If the object is unknown, all rows
	// share one.
	names []coupon.Hash
	do    func(context.Context, core.Call) error
}

func orderingKey(parts ...string) []coupon.Hash {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	le := binary.LittleEndian
	return []coupon.Hash{{Hi: le.Uint64(sum[:]), Lo: le.Uint64(sum[8:])}}
}

func (b *Bulk) customerRow(c *core.Call, row []byte) (r parsedRow, err error) {
	req := new(wire.Customer)
	if err := wire.Decode(row, req); err != nil {
		return r, err
	}
	req = b.customers.WithoutForeignID(req)
	r.object = req.SourceID
	if req.ID != "" || req.SourceID != "" || req.Email != "" || req.Phone != "" {
		c.Key = ""
	} else if req.Name == "" {
		return r, core.Field(c, wire.KeyInvalidPayload, "source_id", "is required unless id, email, phone or name is set")
	}
	input := *req
	if input.ID = ""; req.ID != "" {
		r.names = orderingKey(req.ID)
	}
	for _, name := range b.domain.RequestIdentifiers(nil, domain.ProjectOf(c, b.core.Catalog.View()), &input) {
		r.names = append(r.names, name.Hash)
	}
	r.do = func(ctx context.Context, c core.Call) error {
		_, err := b.customers.StoreCustomer(ctx, &c, req)
		return err
	}
	return r, nil
}

func (b *Bulk) productRow(c *core.Call, row []byte) (r parsedRow, err error) {
	req := new(wire.ProductPut)
	if err := wire.Decode(row, req); err != nil {
		return r, err
	}
	if req.SourceID == "" {
		return parsedRow{object: req.ID}, core.Field(c, wire.KeyInvalidPayload, "source_id", "is required")
	}
	c.Key = ""

	r.object, r.names = req.SourceID, orderingKey(req.SourceID)
	r.do = func(ctx context.Context, c core.Call) error {
		_, err := b.campaigns.PutProduct(ctx, c, "", req)
		return err
	}

	return r, nil
}

type skuRequest struct {
	ProductID       string `json:"product_id"`
	ProductSourceID string `json:"product_source_id"`
	wire.SKUPut
}

func (s *skuRequest) isIdentified() bool { return s.SourceID != "" && s.ProductID != "" }

// parent prefers the source ID, since exported IDs may be from another server.
func (s *skuRequest) parent() string { return cmp.Or(s.ProductSourceID, s.ProductID) }

func (b *Bulk) skuRow(c *core.Call, row []byte) (r parsedRow, err error) {
	of := new(skuRequest)
	if err := wire.Decode(row, of); err != nil {
		return r, err
	}
	if r.object = of.SourceID; !of.isIdentified() {
		return r, core.Field(c, wire.KeyInvalidPayload, "source_id", "and product_id are required")
	}
	c.Key = ""

	r.names = orderingKey(of.SourceID)
	r.do = func(ctx context.Context, c core.Call) error {
		_, err := b.campaigns.PutSKU(ctx, c, of.parent(), "", &of.SKUPut)
		return err
	}

	return r, nil
}

func (b *Bulk) orderRow(c *core.Call, row []byte) (r parsedRow, err error) {
	req := new(wire.OrderPut)
	if err := req.Decode(row); err != nil {
		return r, err
	}
	if req.SourceID != "" {
		c.Key = ""
	}
	return parsedRow{object: req.SourceID, names: orderingKey(), do: func(ctx context.Context, c core.Call) error {
		_, err := b.orders.PutOrder(ctx, c, req)
		return err
	}}, nil
}

func (b *Bulk) voucherRow(c *core.Call, row []byte) (r parsedRow, err error) {
	req := new(wire.VoucherUpdate)
	if err := wire.Decode(row, req); err != nil {
		return r, err
	}
	if req.Code == "" {
		return r, core.Field(c, wire.KeyInvalidPayload, "code", "is required")
	}
	if req.DrawPIN {
		return parsedRow{object: req.Code}, drawPINError(c)
	}
	c.Key = ""
	return parsedRow{object: req.Code, names: orderingKey(), do: func(ctx context.Context, c core.Call) error {
		_, err := b.vouchers.UpdateVoucher(ctx, c, req.Code, req)
		return err
	}}, nil
}

// RowKey satisfies jobs.Host.
func (j *jobRunner) RowKey(kind string, header []string) int {
	k := rowKindOf(kind)
	columns := k.columns.Of(header)
	for _, member := range [...]string{"source_id", "email", "phone", "id", "name"} {
		at := slices.IndexFunc(columns, func(c fieldnames.Column) bool { return c.Member == member })
		if at >= 0 || len(k.needs) > 0 {
			return at
		}
	}
	return -1
}

// ChangeMetadata starts a job that sets metadata on the listed objects.
func (b *Bulk) ChangeMetadata(ctx context.Context, c core.Call, kind string, req *wire.MetadataChange) (*wire.Accepted, error) {
	field, names := "source_ids", req.SourceIDs
	if kind == wire.AsyncVouchersMetadata {
		field, names = "codes", req.Codes
	}
	if len(names) == 0 {
		return nil, core.Field(&c, wire.KeyInvalidPayload, field, "is required")
	}
	rows := make([]struct {
		Code     string   `json:"code,omitempty"`
		SourceID string   `json:"source_id,omitempty"`
		Metadata wire.Raw `json:"metadata"`
	}, len(names))
	for i, name := range names {
		if rows[i].Metadata = req.Metadata; field == "codes" {
			rows[i].Code = name
		} else {
			rows[i].SourceID = name
		}
	}
	body, err := json.Marshal(rows)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	return b.ImportRows(ctx, c, kind, jobs.FormatJSON, bytes.NewReader(body))
}

// authorizeCardChanges checks card permissions for every row before the job is created.
func (b *Bulk) authorizeCardChanges(ctx context.Context, c *core.Call, put *catalog.PutJob) error {
	if domain.CanGrantValue(c) {
		return nil
	}
	return b.Jobs.Runner.EachRow(ctx, &catalog.Job{NewJob: put.NewJob}, func(row *jobs.Row) error {
		var req wire.VoucherUpdate
		if wire.Decode(row.Object, &req) != nil {
			return nil // the job will reject the row
		}
		var l shard.Look
		r := b.domain.ResolveText(domain.ProjectOf(c, b.core.Catalog.View()), req.Code, nil)
		if err := r.Lookup(&l); err != nil || !l.View.Found {
			return domain.WireError(c, err)
		}
		if err := domain.AuthorizeCardEdit(c, l.View.IsGift); err != nil {
			return err
		}
		setsHolder := req.HolderID.Value != "" || req.Holder != nil
		if setsHolder || req.PIN.Set && !l.View.PIN.IsZero() {
			return vouchers.AuthorizeCardIssue(c, l.View.IsGift && l.View.Balance > 0)
		}
		return b.vouchers.AuthorizeCardChange(c, &l.View, wire.CodeFields{Active: req.Active, StartDate: req.StartDate, ExpirationDate: req.ExpirationDate})
	})
}
