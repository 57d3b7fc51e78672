package engine

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/engine/internal/bulk"
	"github.com/scrip-engine/scrip/wire"
)

type (
	// ExportFile is a finished export. Download it with Write.
	ExportFile = bulk.ExportFile
	// ImportFormat is FormatCSV or FormatJSON.
	ImportFormat = bulk.ImportFormat
	// ImportRequest describes a file of codes and how to import it.
	ImportRequest = bulk.ImportRequest
)

const (
	FormatCSV  = bulk.FormatCSV
	FormatJSON = bulk.FormatJSON
)

// AsyncAction reads a job.
func (e *Engine) AsyncAction(ctx context.Context, c Call, id string) (*wire.AsyncAction, error) {
	return e.bulk.AsyncAction(ctx, c, id)
}

// AsyncActions lists jobs.
func (e *Engine) AsyncActions(ctx context.Context, c Call, page Page) (*wire.List[wire.AsyncAction], error) {
	return e.bulk.AsyncActions(ctx, c, page)
}

// CancelJob asynchronously stops a job on any node and returns it. Completed work remains, and
// unprocessed rows become rejects. A finished job is unaffected.
func (e *Engine) CancelJob(ctx context.Context, c Call, id string) (*wire.AsyncAction, error) {
	return e.bulk.CancelJob(ctx, c, id)
}

// ChangeMatching starts a job that updates or deletes all matching codes.
func (e *Engine) ChangeMatching(ctx context.Context, c Call, req *wire.MatchingChange) (*wire.Accepted, error) {
	return e.bulk.ChangeMatching(ctx, c, req)
}

// ChangeMetadata starts a job that sets metadata on the listed objects.
func (e *Engine) ChangeMetadata(ctx context.Context, c Call, kind string, req *wire.MetadataChange) (*wire.Accepted, error) {
	return e.bulk.ChangeMetadata(ctx, c, kind, req)
}

// CreateExport starts an export that includes all previously acknowledged writes.
func (e *Engine) CreateExport(ctx context.Context, c Call, req *wire.ExportCreate) (*wire.Export, error) {
	return e.bulk.CreateExport(ctx, c, req)
}

// DeleteExport cancels an export and removes its file.
func (e *Engine) DeleteExport(ctx context.Context, c Call, id string) error {
	return e.bulk.DeleteExport(ctx, c, id)
}

// Export reads an export.
func (e *Engine) Export(ctx context.Context, c Call, id string) (*wire.Export, error) {
	return e.bulk.Export(ctx, c, id)
}

// ExportCSV streams a campaign's codes (the project's if campaign is empty) in creation order, with
// no size limit. It includes all previously acknowledged writes; concurrently created codes may be
// missing.
func (e *Engine) ExportCSV(ctx context.Context, c Call, campaign string, w io.Writer) error {
	return e.bulk.ExportCSV(ctx, c, campaign, w)
}

// ExportFile opens the file of an export.
func (e *Engine) ExportFile(ctx context.Context, c Call, id string) (*ExportFile, error) {
	return e.bulk.ExportFile(ctx, c, id)
}

// ExportLink verifies a download token. The returned caller must be used only to read that export.
func (e *Engine) ExportLink(id string, token string) (Caller, bool) {
	return e.bulk.ExportLink(id, token)
}

// ExportPoints starts a ledger export for one member, or the whole program if member is empty.
func (e *Engine) ExportPoints(ctx context.Context, c Call, program string, member string, req *wire.ExportCreate) (*wire.Export, error) {
	return e.bulk.ExportPoints(ctx, c, program, member, req)
}

// ExportPointsExpiration starts an export of a program's past and future points expirations.
func (e *Engine) ExportPointsExpiration(ctx context.Context, c Call, program string, req *wire.ExportCreate) (*wire.Export, error) {
	return e.bulk.ExportPointsExpiration(ctx, c, program, req)
}

// ExportTransactions starts an export of the ledger of a card, or of the cards of a campaign.
func (e *Engine) ExportTransactions(ctx context.Context, c Call, code string, campaign string, req *wire.ExportCreate) (*wire.Export, error) {
	return e.bulk.ExportTransactions(ctx, c, code, campaign, req)
}

// Exports lists exports.
func (e *Engine) Exports(ctx context.Context, c Call, p Page) (*wire.List[wire.Export], error) {
	return e.bulk.Exports(ctx, c, p)
}

// Generate starts a job that generates codes from the request's or the campaign's pattern.
func (e *Engine) Generate(ctx context.Context, c Call, campaign string, count int64, req *wire.GenerateRequest) (*wire.Accepted, error) {
	return e.bulk.Generate(ctx, c, campaign, count, req)
}

// Import durably stores a file of codes with its digest and starts an import job that survives
// crashes. If campaign is "", each code joins the campaign named in its row, or is standalone.
func (e *Engine) Import(ctx context.Context, c Call, campaign string, format ImportFormat, body io.Reader) (*wire.Accepted, error) {
	return e.bulk.Import(ctx, c, campaign, format, body)
}

// ImportAnswers lists the project's saved answers to import questions.
func (e *Engine) ImportAnswers(ctx context.Context, c Call, page Page) (*wire.List[wire.ImportAnswer], error) {
	return e.bulk.ImportAnswers(ctx, c, page)
}

// DeleteImportAnswer deletes a saved answer, so the next import with that column prompts again.
func (e *Engine) DeleteImportAnswer(ctx context.Context, c Call, id string) error {
	return e.bulk.DeleteImportAnswer(ctx, c, id)
}

// ImportFile is Import with options. It reads the whole file first and rejects one that would be
// misread. A dry run returns the report.
func (e *Engine) ImportFile(ctx context.Context, c Call, req *ImportRequest, body io.Reader) (*wire.Accepted, *wire.ImportReport, error) {
	return e.bulk.ImportFile(ctx, c, req, body)
}

// ImportRows durably stores a file with its digest and starts a job that upserts one object per
// row. The job survives crashes.
func (e *Engine) ImportRows(ctx context.Context, c Call, kind string, format ImportFormat, body io.Reader) (*wire.Accepted, error) {
	return e.bulk.ImportRows(ctx, c, kind, format, body)
}

// PreviewMatching counts the codes that ChangeMatching would affect.
func (e *Engine) PreviewMatching(ctx context.Context, c Call, req *wire.MatchingChange) (*wire.MatchingPreview, error) {
	return e.bulk.PreviewMatching(ctx, c, req)
}

// RejectsCSV streams all of a job's rejected rows with their error keys; the job itself lists only
// the first 100. Only recent jobs retain them. If the whole job failed, row 0 has the reason.
func (e *Engine) RejectsCSV(ctx context.Context, c Call, id string, w io.Writer) error {
	return e.bulk.RejectsCSV(ctx, c, id, w)
}

// PINsCSV streams the codes and PINs that a job generated, omitting cards since deleted or given a
// new PIN.
func (e *Engine) PINsCSV(ctx context.Context, c Call, id string, w io.Writer) error {
	return e.bulk.PINsCSV(ctx, c, id, w)
}

// MayReadPINs runs the checks of PINsCSV, so that errors can be reported before a download starts.
func (e *Engine) MayReadPINs(ctx context.Context, c Call, id string) error {
	return e.bulk.MayReadPINs(ctx, c, id)
}

// TryRows is a dry run of ImportRows, with the same validation of each row.
func (e *Engine) TryRows(ctx context.Context, c Call, kind string, format ImportFormat, body io.Reader) (*wire.ImportReport, error) {
	return e.bulk.TryRows(ctx, c, kind, format, body)
}

// UndoJob reverts a job. A ChangeMatching job is reverted to the previous values.
//
// For an import or generation, a new job deletes the created codes, which are unredeemable once
// UndoJob returns. It keeps and lists codes that were since redeemed, assigned or reserved, or
// whose balance changed. Campaigns created by an import are deleted with their last code, and its
// idempotency key is released for reuse.
func (e *Engine) UndoJob(ctx context.Context, c Call, id string) (*wire.Accepted, error) {
	return e.bulk.UndoJob(ctx, c, id)
}

// KnownRedemption is an externally recorded redemption. Code and one of Key, ID and Order are
// required.
type KnownRedemption = bulk.KnownRedemption

// KnownCredits is an externally recorded balance change other than a redemption. It requires Code,
// Amount and one of ID, Source and Key.
type KnownCredits = bulk.KnownCredits

// ErrPaidNothing means that the card paid nothing, so there is no redemption to restore.
var ErrPaidNothing = bulk.ErrPaidNothing

// ErrNoCode means that the code is missing, perhaps because it was issued after the restore point.
// Nothing was changed.
var ErrNoCode = bulk.ErrNoCode

// Reconcile reports whether a redemption and its refunds exist. If not, apply recreates them
// idempotently; without apply, an error explains why that would fail. It requires Config.Reconcile.
func (e *Engine) Reconcile(ctx context.Context, k *KnownRedemption, apply bool) (exists bool, err error) {
	return e.bulk.Reconcile(ctx, k, apply)
}

// ReconcileCredits is Reconcile for a balance change.
func (e *Engine) ReconcileCredits(ctx context.Context, k *KnownCredits, apply bool) (exists bool, err error) {
	return e.bulk.ReconcileCredits(ctx, k, apply)
}

// ImportHistory starts a job that imports historical orders or redemptions from another system. It
// uses only the Dates and Answers hints.
func (e *Engine) ImportHistory(ctx context.Context, c Call, hints wire.ImportHints, body io.Reader) (*wire.Accepted, error) {
	return e.bulk.ImportHistory(ctx, c, hints, body)
}

// TryHistory is a dry run of ImportHistory.
func (e *Engine) TryHistory(ctx context.Context, c Call, hints wire.ImportHints, body io.Reader) (*wire.ImportReport, error) {
	return e.bulk.TryHistory(ctx, c, hints, body)
}
