package bulk

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// An export consists of a file and a catalog document, which makes it replicated and durable.

var exportKind = core.DocumentKind{Kind: catalog.DocumentExport, Name: "export", Op: core.OpExport, Invalid: wire.KeyInvalidPayload}

const (
	// exportLinkTTL is how long result.url works without an API key.
	exportLinkTTL = time.Hour
	// exportTTL is short because files contain codes and customer data.
	exportTTL = 24 * time.Hour
	// exportsMax limits stored exports per project.
	exportsMax = 100
	// exportFieldsMax exceeds the field count of any object.
	exportFieldsMax = 200
)

// exportContent is the body of an export document.
type exportContent struct {
	Request wire.ExportCreate `json:"request"`
	// Only is an extra filter that selects one card or campaign.
	Only   string `json:"only,omitempty"`
	Status string `json:"status"`
	Rows   int64  `json:"rows,omitempty"`
	Bytes  int64  `json:"bytes,omitempty"`
	Reason string `json:"reason,omitempty"`
	AppID  string `json:"app_id,omitempty"` // the requester
	// Erasures is the number of the project's erasures that the finished file reflects.
	Erasures *int64 `json:"erasures,omitempty"`
	// FreeOf restricts the file to this campaign's unassigned codes within Issued. Kept is the
	// reservation ID.
	FreeOf uint32      `json:"free_of,omitempty"`
	Issued shard.Spans `json:"issued,omitempty"`
	Kept   string      `json:"kept,omitempty"`
}

func (x *exportContent) finished() bool {
	return x.Status == wire.ExportDone || x.Status == wire.ExportError
}

// CreateExport starts an export that includes all previously acknowledged writes.
func (b *Bulk) CreateExport(ctx context.Context, c core.Call, req *wire.ExportCreate) (*wire.Export, error) {
	return b.createExport(ctx, c, &exportContent{Request: *req})
}

func (b *Bulk) createExport(ctx context.Context, c core.Call, x *exportContent) (*wire.Export, error) {
	req := &x.Request
	if err := b.domain.MayEdit(ctx, &c); err != nil {
		return nil, err
	}
	v := b.core.Catalog.View()
	if err := b.checkExport(&c, domain.ProjectOf(&c, v), req); err != nil {
		return nil, err
	}
	if v.CountDocuments(c.Caller.Project, catalog.DocumentExport) >= exportsMax {
		return nil, core.Fail(&c, wire.KeyCapacity, fmt.Sprintf("The limit of %d exports is reached. Delete some, or wait for them to expire after a day", exportsMax))
	}
	x.Status, x.AppID = wire.ExportScheduled, b.render.Channel(&c, v, c.Caller.Key).ID
	input := *x // fingerprint excludes the selection, which may differ on retry
	if selectsUnassigned(req) {
		if err := b.selectUnassigned(ctx, &c, x); err != nil {
			return nil, err
		}
	}
	body, err := json.Marshal(x)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	d, err := b.core.CreateDocument(ctx, &c, exportKind, &input, &catalog.PutDocument{Body: body})
	if err != nil {
		return nil, err
	}
	b.wakeExports()
	return b.renderExport(d), nil
}

func (b *Bulk) checkExport(c *core.Call, p *catalog.Project, req *wire.ExportCreate) error {
	kind := b.exportTypeOf(p, req)
	if kind == nil {
		return core.Field(c, wire.KeyInvalidPayload, "exported_object", "must specify an object type, such as voucher")
	}
	if req.Amounts == wire.AmountsMajor && req.Format == wire.ExportLines {
		return core.Field(c, wire.KeyInvalidPayload, "amounts", "must be minor for JSON Lines exports")
	}
	for i, name := range req.Parameters.Fields {
		if _, ok := kind.column(name); !ok || i >= exportFieldsMax {
			return core.Field(c, wire.KeyInvalidPayload, fmt.Sprintf("parameters.fields[%d]", i), "is not a field of "+kind.shape.Object+kind.shape.Suggest(name)+"; valid fields: "+kind.validColumns())
		}
	}
	if order := strings.TrimPrefix(req.Parameters.Order, "-"); order != "" {
		if kind.unordered {
			return core.Field(c, wire.KeyNotSupported, "parameters.order", "is not supported for these objects: they are sorted by card, then by expiration date")
		}
		if _, ok := kind.shape.Path(order); !ok {
			return core.Field(c, wire.KeyInvalidPayload, "parameters.order", "does not refer to a field of "+kind.shape.Object+kind.shape.Suggest(order))
		}
	}
	_, err := b.lists.ReadFilters(c, p, kind.shape, string(req.Parameters.Filters))
	return err
}

// ExportTransactions starts an export of the ledger of a card, or of the cards of a campaign.
func (b *Bulk) ExportTransactions(ctx context.Context, c core.Call, code, campaign string, req *wire.ExportCreate) (*wire.Export, error) {
	field, id := "campaign_id", ""
	if code != "" {
		v, err := b.vouchers.Voucher(ctx, c, code)
		if err != nil {
			return nil, err
		}
		field, id = "voucher_id", v.ID
	} else {
		found, err := b.campaigns.Campaign(ctx, c, campaign)
		if err != nil {
			return nil, err
		}
		id = found.ID
	}
	return b.exportOnly(ctx, &c, "voucher_transactions", field, id, req)
}

// exportOnly starts an export of the objects whose field equals id.
func (b *Bulk) exportOnly(ctx context.Context, c *core.Call, object, field, id string, req *wire.ExportCreate) (*wire.Export, error) {
	only, err := json.Marshal(map[string]any{field: map[string]any{"conditions": map[string]any{"$in": []string{id}}}})
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	x := exportContent{Request: *req, Only: string(only)}
	x.Request.ExportedObject = object
	if len(req.Parameters.Filters) == 0 {
		x.Request.Parameters.Filters = only
	}
	return b.createExport(ctx, *c, &x)
}

// Export reads an export.
func (b *Bulk) Export(ctx context.Context, c core.Call, id string) (*wire.Export, error) {
	d, err := b.core.FindDocument(ctx, &c, exportKind, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return b.renderExport(d), nil
}

// Exports lists exports.
func (b *Bulk) Exports(ctx context.Context, c core.Call, p queries.Page) (*wire.List[wire.Export], error) {
	return lists.ListDocuments(ctx, b.lists, &c, exportKind, p, wire.ListExports, nil,
		func(_ catalog.View, d *catalog.Document) wire.Export { return *b.renderExport(d) })
}

// DeleteExport cancels an export and removes its file.
func (b *Bulk) DeleteExport(ctx context.Context, c core.Call, id string) error {
	if err := b.core.DeleteDocument(ctx, &c, exportKind, id); err != nil {
		return err
	}
	b.wakeExports()
	return nil
}

// renderExport returns a relative URL; the HTTP layer adds the host.
func (b *Bulk) renderExport(d *catalog.Document) *wire.Export {
	x := b.currentExport(d)
	out := &wire.Export{ID: d.ID, Object: "export", CreatedAt: wire.Time(d.Created), Status: x.Status, Channel: "API",
		ExportedObject: x.Request.ExportedObject, Parameters: x.Request.Parameters, Format: x.Request.Format, Rows: x.Rows, Reason: x.Reason, KeptID: x.Kept}
	b.describeExport(out, d.Project, &x)
	if out.Format == "" {
		out.Format = wire.ExportCSV
	}
	if x.Status == wire.ExportDone {
		until := b.core.Clock.Now().Add(exportLinkTTL).UnixMilli()
		token := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint32(nil, d.Ordinal), uint64(until))
		out.Result = &wire.ExportResult{URL: "/v1/exports/" + d.ID + "?token=" + b.lists.SignCursor(lists.CursorExport, token), Bytes: x.Bytes}
	}
	return out
}

func readExport(d *catalog.Document) (x exportContent) {
	if json.Unmarshal(d.Body, &x) != nil {
		return exportContent{Status: wire.ExportError, Reason: "written by a newer version"}
	}
	return x
}

// ExportLink verifies a download token. The returned caller must be used only to read that export.
func (e *Bulk) ExportLink(id, token string) (core.Caller, bool) {
	b, err := e.lists.OpenCursor(&core.Call{}, lists.CursorExport, token)
	if err != nil || len(b) != 12 || int64(binary.BigEndian.Uint64(b[4:])) <= e.core.Clock.Now().UnixMilli() {
		return core.Caller{}, false
	}
	d := e.core.Catalog.View().Document(binary.BigEndian.Uint32(b))
	if d == nil && e.core.TryBarrier() {
		d = e.core.Catalog.View().Document(binary.BigEndian.Uint32(b))
	}
	if d == nil || d.Kind != catalog.DocumentExport || d.ID != id {
		return core.Caller{}, false
	}
	return core.Caller{Project: d.Project, Role: core.RoleViewer}, true
}

// ExportPoints starts a ledger export for one member, or the whole program if member is empty.
func (b *Bulk) ExportPoints(ctx context.Context, c core.Call, program, member string, req *wire.ExportCreate) (*wire.Export, error) {
	if member != "" {
		if _, err := b.vouchers.FindMember(ctx, &c, program, member); err != nil {
			return nil, err
		}
		program = ""
	} else if _, err := b.vouchers.FindProgram(ctx, &c, program, core.RoleUser); err != nil {
		return nil, err
	}
	return b.ExportTransactions(ctx, c, member, program, req)
}

// ExportPointsExpiration starts an export of a program's past and future points expirations.
func (b *Bulk) ExportPointsExpiration(ctx context.Context, c core.Call, program string, req *wire.ExportCreate) (*wire.Export, error) {
	found, err := b.vouchers.FindProgram(ctx, &c, program, core.RoleUser)
	if err != nil {
		return nil, err
	}
	return b.exportOnly(ctx, &c, "points_expiration", "campaign_id", found.ID, req)
}
