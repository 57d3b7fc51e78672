package engine

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/engine/internal/bulk"
	"github.com/scrip-engine/scrip/wire"
)

// What programs reach of bulk, under the names that this package has always had.

type (
	// ExportFile is a finished file. Read it with WriteTo.
	ExportFile = bulk.ExportFile
	// ImportFormat is FormatCSV or FormatJSON.
	ImportFormat = bulk.ImportFormat
	// ImportRequest says what a file of codes is, and what is to become of it.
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

// CancelJob asks that a job begins nothing more, and shows it. What it has done stays done; what it has
// not is in its list of rejects once it is over, a moment later. A job that is over stays as it is. It
// may run on any node.
func (e *Engine) CancelJob(ctx context.Context, c Call, id string) (*wire.AsyncAction, error) {
	return e.bulk.CancelJob(ctx, c, id)
}

// ChangeMatching changes or deletes all codes that match, by a job.
func (e *Engine) ChangeMatching(ctx context.Context, c Call, req *wire.MatchingChange) (*wire.Accepted, error) {
	return e.bulk.ChangeMatching(ctx, c, req)
}

// ChangeMetadata starts a job that gives metadata to each of the objects that the request names.
func (e *Engine) ChangeMetadata(ctx context.Context, c Call, kind string, req *wire.MetadataChange) (*wire.Accepted, error) {
	return e.bulk.ChangeMetadata(ctx, c, kind, req)
}

// CreateExport starts an export. What was acknowledged before is in it.
func (e *Engine) CreateExport(ctx context.Context, c Call, req *wire.ExportCreate) (*wire.Export, error) {
	return e.bulk.CreateExport(ctx, c, req)
}

// DeleteExport ends an export, and removes its file.
func (e *Engine) DeleteExport(ctx context.Context, c Call, id string) error {
	return e.bulk.DeleteExport(ctx, c, id)
}

// Export reads an export.
func (e *Engine) Export(ctx context.Context, c Call, id string) (*wire.Export, error) {
	return e.bulk.Export(ctx, c, id)
}

// ExportCSV streams the codes of a campaign, or with "" of the project, in order
// of creation. It reads page by page, so its size has no limit. What was acknowledged
// before the call is there; codes that are made meanwhile may be missing.
func (e *Engine) ExportCSV(ctx context.Context, c Call, campaign string, w io.Writer) error {
	return e.bulk.ExportCSV(ctx, c, campaign, w)
}

// ExportFile opens the file of an export.
func (e *Engine) ExportFile(ctx context.Context, c Call, id string) (*ExportFile, error) {
	return e.bulk.ExportFile(ctx, c, id)
}

// ExportLink checks the token of a link, and returns who may read that export and nothing else.
func (e *Engine) ExportLink(id string, token string) (Caller, bool) {
	return e.bulk.ExportLink(id, token)
}

// ExportPoints starts an export of the ledger of a card, or with member "" of all cards of a
// program.
func (e *Engine) ExportPoints(ctx context.Context, c Call, program string, member string, req *wire.ExportCreate) (*wire.Export, error) {
	return e.bulk.ExportPoints(ctx, c, program, member, req)
}

// ExportPointsExpiration starts an export of when the points of a program end, or have ended.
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

// Generate makes codes of a campaign by the campaign's pattern, or the request's.
func (e *Engine) Generate(ctx context.Context, c Call, campaign string, count int64, req *wire.GenerateRequest) (*wire.Accepted, error) {
	return e.bulk.Generate(ctx, c, campaign, count, req)
}

// Import takes a file of codes: it is on disk with its digest before the answer,
// and a job goes through it, also after a crash. With campaign "" the codes go to the campaigns that
// their rows name, or stand alone.
func (e *Engine) Import(ctx context.Context, c Call, campaign string, format ImportFormat, body io.Reader) (*wire.Accepted, error) {
	return e.bulk.Import(ctx, c, campaign, format, body)
}

// ImportAnswers lists what the project remembers of the answers about its lists.
func (e *Engine) ImportAnswers(ctx context.Context, c Call, page Page) (*wire.List[wire.ImportAnswer], error) {
	return e.bulk.ImportAnswers(ctx, c, page)
}

// DeleteImportAnswer forgets an answer: the next list with that column is asked again.
func (e *Engine) DeleteImportAnswer(ctx context.Context, c Call, id string) error {
	return e.bulk.DeleteImportAnswer(ctx, c, id)
}

// ImportFile is Import for a request that says more of the file. The whole file is read before there
// is a job: one that would be misread is refused. The report is that of a dry run.
func (e *Engine) ImportFile(ctx context.Context, c Call, req *ImportRequest, body io.Reader) (*wire.Accepted, *wire.ImportReport, error) {
	return e.bulk.ImportFile(ctx, c, req, body)
}

// ImportRows takes a file whose rows change or create an object each: it is on disk with its
// digest before the answer, and a job goes through it, also after a crash.
func (e *Engine) ImportRows(ctx context.Context, c Call, kind string, format ImportFormat, body io.Reader) (*wire.Accepted, error) {
	return e.bulk.ImportRows(ctx, c, kind, format, body)
}

// PreviewMatching says how many codes a change of all that match would touch.
func (e *Engine) PreviewMatching(ctx context.Context, c Call, req *wire.MatchingChange) (*wire.MatchingPreview, error) {
	return e.bulk.PreviewMatching(ctx, c, req)
}

// RejectsCSV streams every row that a job did not carry out, with its reason, an
// error key: the whole list, where the job's own answer shows the first hundred. It
// is kept for the newest jobs. Of a job that failed as a whole, row 0 says why.
func (e *Engine) RejectsCSV(ctx context.Context, c Call, id string, w io.Writer) error {
	return e.bulk.RejectsCSV(ctx, c, id, w)
}

// PINsCSV streams the codes that a job has generated, each with the PIN that it has drawn. Cards that were deleted or have
// got another PIN since are left out.
func (e *Engine) PINsCSV(ctx context.Context, c Call, id string, w io.Writer) error {
	return e.bulk.PINsCSV(ctx, c, id, w)
}

// MayReadPINs says why PINsCSV would refuse, for who cannot tell that once a download has begun.
func (e *Engine) MayReadPINs(ctx context.Context, c Call, id string) error {
	return e.bulk.MayReadPINs(ctx, c, id)
}

// TryRows says what would come of a file for ImportRows, and changes nothing. Each row is checked as its change
// would be.
func (e *Engine) TryRows(ctx context.Context, c Call, kind string, format ImportFormat, body io.Reader) (*wire.ImportReport, error) {
	return e.bulk.TryRows(ctx, c, kind, format, body)
}

// UndoJob takes back what a job has done. A change of all codes that match goes back to what was there
// before: see undoMatching. The codes that an import or a generation made are deleted, by a job of its own: all that
// nobody has redeemed, was given later or has reserved, and whose money nobody has moved. The others
// stay, and the job lists them. When this returns none of the others redeems any more: see withdrawMade. Campaigns that the import made go with their last code. The key of the import is given up, so that the file can come again.
func (e *Engine) UndoJob(ctx context.Context, c Call, id string) (*wire.Accepted, error) {
	return e.bulk.UndoJob(ctx, c, id)
}

// KnownRedemption is a redemption that somebody else has written down. Code is required, and one of
// Key, ID and Order, by which it is found.
type KnownRedemption = bulk.KnownRedemption

// KnownCredits are money or points that were put on a card or taken off it, but by a redemption. Code and Amount are
// required, and one of ID, Source and Key.
type KnownCredits = bulk.KnownCredits

// ErrPaidNothing: a card that paid nothing has no redemption. Not done, and nothing is missing.
var ErrPaidNothing = bulk.ErrPaidNothing

// ErrNoCode: the restored state does not have the code. Not done. It may have been issued after the moment.
var ErrNoCode = bulk.ErrNoCode

// Reconcile reports whether a redemption is there, with all that was given back of it. If it is not, apply makes it so, under
// keys that do it once, and without apply an error says why that would fail. The directory was opened with Config.Reconcile.
func (e *Engine) Reconcile(ctx context.Context, k *KnownRedemption, apply bool) (there bool, err error) {
	return e.bulk.Reconcile(ctx, k, apply)
}

// ReconcileCredits is Reconcile for a change of what a card holds.
func (e *Engine) ReconcileCredits(ctx context.Context, k *KnownCredits, apply bool) (there bool, err error) {
	return e.bulk.ReconcileCredits(ctx, k, apply)
}

// ImportHistory takes a file of orders or redemptions that another system has exported, and a job writes them down as past.
// Of how it takes Dates and Answers.
func (e *Engine) ImportHistory(ctx context.Context, c Call, how wire.ImportHints, body io.Reader) (*wire.Accepted, error) {
	return e.bulk.ImportHistory(ctx, c, how, body)
}

// TryHistory says what would come of such a file, and changes nothing.
func (e *Engine) TryHistory(ctx context.Context, c Call, how wire.ImportHints, body io.Reader) (*wire.ImportReport, error) {
	return e.bulk.TryHistory(ctx, c, how, body)
}
